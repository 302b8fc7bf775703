using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;

namespace ScenarioGrid.Cli.Commands.Inputs;

/// <summary>The option that names a file of option quotes, and so makes the positions those of a desk.</summary>
internal sealed class DeskInput
{
    public Option<string> Quotes { get; } = new("--quotes")
    {
        Description = "File of option quotes, for positions of an options desk under Deribit's contract names",
        HelpName = "file",
    };

    /// <summary>Returns true if the option is given.</summary>
    public bool IsGiven(ParseResult parsed) => parsed.GetValue(Quotes) is not null;

    /// <summary>Rejects every option of the command other than <see cref="Quotes"/> and the named ones.</summary>
    /// <exception cref="CommandException">Another option is given.</exception>
    public void AllowOnly(ParseResult parsed, params string[] names)
    {
        var others = parsed.CommandResult.Command.Options
            .Where(option => option != Quotes && !names.Contains(option.Name));
        var given = others.FirstOrDefault(option => parsed.GetResult(option) is { Implicit: false });
        CommonOptions.Require(given is null, $"{given?.Name} does not apply to an options desk (--quotes); remove it");
    }

    /// <summary>Reads the desk, and prints the warnings.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="path">The path of the file of positions, or null if none is given.</param>
    /// <param name="hasOneUnderlying">Whether a second underlying is an error.</param>
    /// <param name="problems">Receives the warnings.</param>
    /// <exception cref="CommandException">A file is missing or invalid.</exception>
    public DeskBook Read(ParseResult parsed, string? path, bool hasOneUnderlying, DiagnosticBag problems)
    {
        var positions = path ?? throw new CommandException(ExitCode.Usage, "--quotes needs a file of positions");
        var quotes = parsed.GetRequiredValue(Quotes);
        foreach (var file in new[] { positions, quotes })
        {
            CommonOptions.Require(File.Exists(file), $"there is no file {Diagnostic.Quote(file)}");
        }

        var book = DeskReader.Read(positions, quotes, hasOneUnderlying, problems);
        Terminal.WriteWarnings(problems.Warnings);
        return book ?? throw new CommandException(problems);
    }
}
