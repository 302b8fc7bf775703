using System.CommandLine;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Cli.Commands.Authoring;

/// <summary>The form of the <c>exposure</c> command that values an options desk.</summary>
internal sealed class DeskExposureCommand
{
    private const string VolatilitySuffix = ".iv=";

    private readonly DeskInput _input = new();
    private readonly MarginTermsInput _margin = new();

    /// <summary>Adds the options and their description to the command.</summary>
    public void AddTo(Command command)
    {
        CommonOptions.AddTo(command, _input.Quotes, _margin.Margin);
        command.Description += "\n\nWith --quotes, it shows the value and the Greeks of an options desk, and its "
            + "profit after relative moves of prices and implied volatilities. --margin and --change add each "
            + "account's margin.\n\n"
            + "Example: scenariogrid exposure desk.csv --quotes quotes.csv --shock BTC=-16% --shock BTC.iv=50%";
    }

    /// <summary>Returns true if the command line names a desk.</summary>
    /// <exception cref="CommandException">An option for desks is given without quotes.</exception>
    public bool IsGiven(ParseResult parsed)
    {
        CommonOptions.Require(
            _input.IsGiven(parsed) || !_margin.IsGiven(parsed), "--margin needs a desk with --quotes FILE");
        return _input.IsGiven(parsed);
    }

    /// <summary>Reads the files and computes the figures.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="positions">The arguments that name and describe the file of positions.</param>
    /// <param name="shocks">The values of <c>--shock</c>.</param>
    /// <exception cref="CommandException">An option or a file is invalid.</exception>
    public DeskExposure Compute(ParseResult parsed, PositionInput positions, string[] shocks)
    {
        _input.AllowOnly(parsed, _margin.Margin.Name, "--change", "--shock", "--json", "--output", "--no-color");
        var problems = new DiagnosticBag();
        var options = positions.GetOptions(parsed);
        var book = _input.Read(parsed, positions.GetPath(parsed), options, hasOneUnderlying: false, problems);
        var terms = _margin.Read(parsed, positions.GetChanges(parsed));
        if (terms is not null && DeskExposure.FindMismatch(book, terms.Today) is { } mismatch)
        {
            problems.Warn(Path.GetFileName(positions.GetPath(parsed)!), 1, 1, "INCONSISTENT_COLUMNS", mismatch);
            Terminal.WriteWarnings([.. problems.Warnings.Where(warning => warning.Message == mismatch)]);
        }

        return new DeskExposure(book, problems.Warnings)
        {
            Shock = shocks.Length > 0 ? ParseShock(book, shocks) : null,
            Terms = terms,
        };
    }

    private static List<DeskMove> ParseShock(DeskBook book, string[] shocks)
    {
        const StringComparison AnyCase = StringComparison.OrdinalIgnoreCase;
        var isVolatility = shocks.ToLookup(text => text.Contains(VolatilitySuffix, AnyCase));
        var prices = ParseMoves(book.Markets, isVolatility[false], "--shock");

        var withOptions = book.Markets.Where((_, market) => book.Combine(market).Options.Count > 0);
        var volatilityTexts = isVolatility[true].Select(text => text.Replace(VolatilitySuffix, "=", AnyCase));
        var volatilities = ParseMoves(withOptions, volatilityTexts, "--shock NAME.iv, for an underlying with options");
        return [.. book.Markets.Select(market => new DeskMove(prices[market], volatilities.GetValueOrDefault(market)))];
    }

    private static Dictionary<DeskMarket, double> ParseMoves(
        IEnumerable<DeskMarket> markets, IEnumerable<string> texts, string subject)
    {
        var known = markets.ToList();
        var assets = known.ConvertAll(market => new BookAsset(market.Name, market.Spot, 0, 0, market.Name));
        try
        {
            return known.Zip(PriceShock.Parse(assets, texts).Moves).ToDictionary();
        }
        catch (FormatException e)
        {
            throw new CommandException(ExitCode.Usage, $"{subject}: {e.Message}");
        }
    }
}
