using System.CommandLine;
using System.Globalization;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Positions;
using ScenarioGrid.Reporting.Starters;

namespace ScenarioGrid.Cli.Commands.Inputs;

/// <summary>The option that names a proposed liquidation threshold for an asset of a book.</summary>
internal static class ThresholdOption
{
    public static Option<string> Create() => new("--threshold")
    {
        Description = "Proposed liquidation threshold of an asset of the book, such as WETH=80%",
        HelpName = "asset=value",
    };

    /// <summary>Parses "WETH=80%" or "WETH=0.8". Throws a usage error unless it changes an asset of the book.</summary>
    public static ThresholdProposal Parse(string text, PositionBook book)
    {
        var separator = text.LastIndexOf('=');
        var value = text[(separator + 1)..].Trim();
        var isNumber = double.TryParse(value.TrimEnd('%'), NumberStyles.Float, CultureInfo.InvariantCulture, out var n);
        var threshold = value.EndsWith('%') ? n / 100 : n;
        CommonOptions.Require(separator > 0 && isNumber && threshold is > 0 and < 1,
            $"--threshold: '{text}' must be an asset and a threshold between 0 and 100 %, such as WETH=80%");

        var name = text[..separator].Trim();
        var assets = book.Assets.ToDictionary(asset => asset.Name);
        CommonOptions.Require(assets.ContainsKey(name),
            $"--threshold: the file of assets has no '{name}'{Suggestion.Text(name, assets.Keys)}");
        CommonOptions.Require(Math.Abs(threshold - assets[name].Threshold) > 1e-9,
            $"--threshold: {value} is the current threshold of {name}; give the proposed one");
        RequireTestable(assets[name], book);
        return new ThresholdProposal(assets[name], threshold);
    }

    /// <summary>Rejects an asset for which every threshold would pass, because the book cannot show its risk.</summary>
    private static void RequireTestable(BookAsset asset, PositionBook book)
    {
        var pledges = book.Accounts.Where(account => account.Holdings.Any(holding => holding.Borrowed > 0))
            .SelectMany(account => account.Holdings).Where(holding => book.Assets[holding.Asset] == asset);
        var backing = pledges.Where(holding => holding.Supplied > 0 && book.GetThreshold(holding) > 0).ToList();
        CommonOptions.Require(backing.Count > 0, $"--threshold: {asset.Name} backs no debt in this book; to assess a "
            + "new collateral, use the template without --positions");
        CommonOptions.Require(backing.Exists(holding => holding.Threshold is null), "--threshold: every position in "
            + $"{asset.Name} has its own threshold, as in e-mode; omit the option, and vary thresholdCut instead");
        CommonOptions.Require(asset.Factor != BookAsset.DollarFactor, $"--threshold: {asset.Name} follows USD, so its "
            + $"price could not fall; in the file of assets, write {asset.Name} in its column 'follows'");
    }
}
