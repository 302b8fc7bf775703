using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Inputs.Positions;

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

    /// <summary>Rejects every option of the command but those on the files and the named ones.</summary>
    /// <exception cref="CommandException">Another option is given.</exception>
    public void AllowOnly(ParseResult parsed, params string[] names)
    {
        var others = parsed.CommandResult.Command.Options
            .Where(option => option != Quotes && option.Name is not ("--column" or "--ignore-column"))
            .Where(option => !names.Contains(option.Name));
        var given = others.FirstOrDefault(option => parsed.GetResult(option) is { Implicit: false });
        CommonOptions.Require(given is null, $"{given?.Name} does not apply to an options desk (--quotes); remove it");
    }

    /// <summary>Reads the desk, and prints the warnings.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="path">The path of the file of positions, or null if none is given.</param>
    /// <param name="options">The names of the columns of both files.</param>
    /// <param name="hasOneUnderlying">Whether a second underlying is an error.</param>
    /// <param name="problems">Receives the warnings.</param>
    /// <exception cref="CommandException">A file is missing or invalid.</exception>
    public DeskBook Read(
        ParseResult parsed, string? path, PositionFileOptions options, bool hasOneUnderlying, DiagnosticBag problems)
    {
        var positions = path ?? throw new CommandException(ExitCode.Usage, "--quotes needs a file of positions");
        var quotes = parsed.GetRequiredValue(Quotes);
        foreach (var file in new[] { positions, quotes })
        {
            CommonOptions.Require(File.Exists(file), $"there is no file {Diagnostic.Quote(file)}");
        }

        string[] known = [.. DeskReader.ColumnNames, .. DeskReader.QuoteColumnNames];
        var unknown = options.Columns.Keys.Except(known).FirstOrDefault();
        CommonOptions.Require(
            unknown is null, $"--column: there is no column '{unknown}'; the columns are {string.Join(", ", known)}");
        var book = DeskReader.Read(positions, quotes, hasOneUnderlying, problems, options);
        Terminal.WriteWarnings(problems.Warnings);
        return book ?? throw new CommandException(problems);
    }
}
