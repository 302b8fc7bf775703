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
        CommonOptions.Require(separator > 0 && isNumber && threshold is >= 0 and < 1,
            $"--threshold: '{text}' must be an asset and a threshold below 100 %, such as WETH=80%");

        var name = text[..separator].Trim();
        var supplied = book.Accounts.SelectMany(account => account.Holdings).Where(holding => holding.Supplied > 0)
            .Select(holding => book.Assets[holding.Asset]).Distinct().ToDictionary(asset => asset.Name);
        CommonOptions.Require(supplied.ContainsKey(name),
            $"--threshold: no account supplies '{name}'{Suggestion.Text(name, supplied.Keys)}; "
            + "use a name from the file of assets");
        CommonOptions.Require(Math.Abs(threshold - supplied[name].Threshold) > 1e-9,
            $"--threshold: {value} is the current threshold of {name}; give the proposed one");
        return new ThresholdProposal(supplied[name], threshold);
    }
}
