using System.CommandLine;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Perpetuals;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Kernel.Margin;

namespace ScenarioGrid.Cli.Commands.Inputs;

/// <summary>The reading of the arguments of a book if they name an exchange's positions and markets.</summary>
/// <param name="input">The arguments.</param>
/// <param name="parsed">The command line.</param>
internal sealed class ExchangeInput(PositionInput input, ParseResult parsed)
{
    /// <summary>True if the file of assets has the header of a file of markets.</summary>
    public bool IsGiven => MarketFile.IsMatch(input.GetAssetsPath(parsed), input.GetOptions(parsed).AssetColumns);

    /// <summary>Reads the book.</summary>
    /// <param name="problems">Receives the warnings, which are also printed.</param>
    /// <exception cref="CommandException">An option or a file is invalid.</exception>
    public LoadedMarginBook Read(DiagnosticBag problems)
    {
        var options = input.GetOptions(parsed);
        var markets = input.GetAssetsPath(parsed);
        var positions = input.GetPath(parsed);
        CommonOptions.Require(
            positions is { Length: > 0 }, $"{markets} lists an exchange's markets; also give its positions");
        CommonOptions.Require(
            options is { ModesPath: null, Units: AmountUnits.Unstated },
            "--modes and --units apply only to a lender; remove them");
        var loaded = PerpetualFile.Read(positions!, positions!, PerpetualFileOptions.From(options, markets), problems);
        Terminal.WriteWarnings(problems.Warnings);
        return loaded ?? throw new CommandException(problems);
    }

    /// <summary>Returns the book before and after the changes, or null if there are none.</summary>
    /// <exception cref="CommandException">A change is invalid.</exception>
    public MarginProposal? ReadProposal(MarginBook book)
    {
        try
        {
            return input.GetChanges(parsed) is { Length: > 0 } changes ? MarginProposal.Parse(book, changes) : null;
        }
        catch (FormatException e)
        {
            throw new CommandException(ExitCode.Usage, $"--change {e.Message}");
        }
    }
}
