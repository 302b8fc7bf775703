using System.CommandLine;
using ScenarioGrid.Hosting.Settings;

namespace ScenarioGrid.Cli.Commands.Inputs;

/// <summary>The <c>--connections-file</c> option of the commands that start a silo.</summary>
internal static class ConnectionsOption
{
    public static Option<string?> Create() => new($"--{Setting.ConnectionsFile.Flag}")
    {
        Description = "Private file that names the RPC endpoints and webhook targets of monitors "
            + $"(default: {Setting.ConnectionsFile.Environment})",
        HelpName = "file",
    };
}
