using System.CommandLine;
using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Arguments;

/// <summary>The <c>--progress</c> option, which every command accepts.</summary>
internal static class ProgressOption
{
    public const string Name = "--progress";

    public static Option<string> Create() => new Option<string>(Name)
    {
        Description = "Format of progress on standard error",
        DefaultValueFactory = _ => "auto",
        Recursive = true,
    }.AcceptOnlyFromAmong("auto", "plain", "json", "none");

    /// <summary>Returns the selected mode, even if the command line has errors.</summary>
    public static ProgressMode GetMode(ParseResult parsed)
    {
        var option = parsed.RootCommandResult.Command.Options.First(option => option.Name == Name);
        return parsed.GetResult(option)?.Tokens is [var token]
            && Enum.TryParse<ProgressMode>(token.Value, ignoreCase: true, out var mode)
                ? mode
                : ProgressMode.Auto;
    }
}
