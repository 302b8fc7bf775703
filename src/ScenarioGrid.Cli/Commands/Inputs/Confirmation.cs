using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Cli.Commands.Inputs;

/// <summary>The question that a command asks before it deletes something.</summary>
internal static class Confirmation
{
    /// <summary>Creates the option that answers the question in advance.</summary>
    public static Option<bool> CreateOption() => new("--yes", "-y") { Description = "Do not ask for confirmation" };

    /// <summary>Asks for confirmation. Throws a usage error if standard input is not a terminal.</summary>
    public static bool Ask(string question)
    {
        CommonOptions.Require(!Console.IsInputRedirected, $"{question} The input is not a terminal; add --yes");
        Console.Error.Write($"{StyledText.Sanitise(question)} [y/N] ");
        return Console.In.ReadLine()?.Trim() is "y" or "Y" or "yes";
    }
}
