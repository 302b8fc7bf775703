using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Starters.Lending;

/// <summary>The collector of the options that a starter lacks in order to pass.</summary>
public sealed class MissingOptions
{
    /// <summary>The factor by which a suggested amount exceeds today's figure, as room for prices to move.</summary>
    private const double Headroom = 1.05;

    private const int SignificantDigits = 3;

    private readonly List<string> _oracles = [];
    private readonly OrderedDictionary<string, double> _losses = [];

    /// <summary>The price factors of material collateral whose oracle is unknown and must not be guessed.</summary>
    public IReadOnlyList<string> Oracles => _oracles;

    /// <summary>True if there is such a factor.</summary>
    public bool LacksOracles => _oracles.Count > 0;

    /// <summary>Returns the reasons, and then all options on one line. It is null if nothing is missing.</summary>
    /// <param name="oracleHints">Sentences that help the user to find the types of the oracles.</param>
    public string? Describe(params IEnumerable<string> oracleHints)
    {
        List<string> lines = [];
        if (LacksOracles)
        {
            lines.Add($"The oracle of a collateral is unknown: {string.Join(", ", _oracles)}. Replace TYPE by "
                + "market, fixed, exchange-rate or floor:PRICE, or fill the column 'oracle' of the assets.");
            lines.AddRange(oracleHints);
        }

        foreach (var asset in _losses.Where(loss => loss.Value is Quantity.None).Select(loss => loss.Key))
        {
            lines.Add($"Nothing bounds the loss if {asset} fails. Set a cap, or give the lent assets a column "
                + "'cash'. For Morpho, also state what vaults can move in, in the column 'reallocatable'.");
        }

        var bounded = _losses.Where(loss => loss.Value < Quantity.None).ToList();
        if (bounded.Count > 0)
        {
            lines.Add("The failure of a collateral would cost more than its limit: "
                + $"{string.Join(", ", bounded.Select(loss => loss.Key))}. The run fails unless you accept that loss.");
        }

        var accepted = bounded.Select(loss => ShellCommand.Option("--accept", loss.Key, SuggestAmount(loss.Value)));
        var options = _oracles.Select(factor => ShellCommand.Option("--oracle", factor, "TYPE")).Concat(accepted);
        lines.AddRange(options.Any() ? [$"Add: {string.Join(' ', options)}"] : []);
        return lines.Count == 0 ? null : string.Join('\n', lines);
    }

    /// <summary>Returns the entry under <c>missing</c> for the unknown oracle of a price factor.</summary>
    internal static MissingFact AskForOracle(string factor) => new(
        $"the oracle of {factor}",
        $"A market feed stands in. State the real one, or give {ShellCommand.Option("--oracle", factor, "TYPE")}.");

    /// <summary>Returns an amount that is about 5 % above a loss, such as 142M.</summary>
    internal static string SuggestAmount(double loss) =>
        QuantityFormat.Text(QuantityFormat.Rounded(Headroom * loss, SignificantDigits), Count.Info);

    internal void AddOracle(string factor) => _oracles.Add(factor);

    /// <summary>Adds a collateral whose failure costs more than its limit.</summary>
    internal void AddLoss(string asset, double loss) => _losses[asset] = loss;
}
