using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Renames;

namespace ScenarioGrid.Cli.Arguments;

/// <summary>Accepts the option names of earlier releases, which are listed in <see cref="RenameTable"/>.</summary>
internal static class RenamedOptions
{
    /// <summary>Returns the arguments with each old option name replaced, and prints a warning for each.</summary>
    /// <param name="command">The current name of the selected command.</param>
    /// <param name="args">The command line.</param>
    public static string[] Upgrade(string command, string[] args)
    {
        var upgraded = args.ToArray();
        foreach (var (index, argument) in args.TakeWhile(argument => argument != "--").Index())
        {
            var name = argument.Split('=', ':')[0];
            if (RenameTable.Find(RenameScope.Option, command, name) is { } rename)
            {
                Terminal.WriteError($"warning: {Rename.WarningCode}: {rename.Warning}");
                upgraded[index] = rename.NewName + argument[name.Length..];
            }
        }

        return upgraded;
    }
}
