using System.Text.Json.Nodes;
using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Margin;
using static ScenarioGrid.Reporting.Formats.ExposureJson;

namespace ScenarioGrid.Reporting.Formats;

/// <summary>The exposure of a book of perpetuals as JSON, with amounts in dollars and shares as fractions.</summary>
public static class MarginJson
{
    /// <summary>Returns the document. Its first figures are those under the present terms, after any shock.</summary>
    /// <param name="exposure">The figures.</param>
    /// <param name="warnings">The warnings about the input files.</param>
    public static string Serialise(MarginExposure exposure, IEnumerable<Diagnostic> warnings)
    {
        ArgumentNullException.ThrowIfNull(exposure);
        var book = exposure.Book;
        var document = AddRisk(new JsonObject { ["schemaVersion"] = SchemaVersion }, exposure.AfterShock);
        document["totals"] = ConvertTotals(exposure);
        document["reconciliation"] = ToNode(exposure.Reconciliation);
        document["markets"] = ByMarket(book, exposure.MarketsBySize, market => ConvertMarket(exposure, market));
        document["largestAccounts"] = ToNode(exposure.LargestAccounts.Select(account => ConvertAccount(book, account)));
        document["priceMoves"] = ToNode(exposure.Curves.SelectMany(curve => ConvertCurve(curve.Name, curve.Risks)));
        if (exposure is { Proposal: { } proposal, AfterChange: { } afterChange })
        {
            var atOnce = proposal.FindLiquidatableAtOnce();
            document["changes"] = ToNode(proposal.Changes.Select(ConvertChange));
            document["liquidatableAtOnce"] = ToNode(new { atOnce.Value, atOnce.Accounts });
            document["afterChange"] = AddRisk([], afterChange);
            document["current"] = ByMarket(book, proposal.Markets, market => ConvertTerms(exposure, book, market));
            document["proposed"] =
                ByMarket(book, proposal.Markets, market => ConvertTerms(exposure, proposal.Proposed, market));
        }

        return Complete(document, warnings);
    }

    private static JsonObject AddRisk(JsonObject target, MarginRisk risk)
    {
        target["liquidatableValue"] = risk.Value;
        target["liquidatableAccounts"] = risk.Accounts;
        target["negativeEquity"] = risk.NegativeEquity;
        return target;
    }

    private static JsonObject ByMarket(MarginBook book, IEnumerable<int> markets, Func<int, JsonNode?> convert) =>
        new(markets.Select(market => KeyValuePair.Create(book.Markets[market].Name, convert(market))));

    private static JsonObject ConvertTotals(MarginExposure exposure)
    {
        var accounts = exposure.Book.Accounts;
        var total = OpenInterest.Sum(exposure.Interests);
        return new JsonObject
        {
            ["accounts"] = accounts.Count,
            ["positions"] = accounts.Sum(account => account.Positions.Count),
            ["longValue"] = total.Longs,
            ["shortValue"] = total.Shorts,
            ["equity"] = accounts.Sum(account => account.Equity),
        };
    }

    private static JsonObject ConvertMarket(MarginExposure exposure, int market)
    {
        var figures = ConvertTerms(exposure, exposure.Book, market);
        figures["follows"] = exposure.Book.Markets[market].Factor;
        figures["move"] = exposure.Shock?.Moves[market] ?? 0;
        figures["longValue"] = exposure.Interests[market].Longs;
        figures["shortValue"] = exposure.Interests[market].Shorts;
        figures["liquidatableValue"] = exposure.AfterShock.ValueByMarket[market];
        return figures;
    }

    private static JsonObject ConvertTerms(MarginExposure exposure, MarginBook terms, int market) => new()
    {
        ["tiers"] = ToNode(terms.Markets[market].Tiers),
        ["openInterestCap"] = ConvertFigure(terms.Markets[market].OpenInterestCap),
        ["openRisk"] = ConvertFigure(exposure.GetOpenRisk(terms, market)),
    };

    private static JsonObject ConvertAccount(MarginBook book, MarginAccount account)
    {
        var state = book.Evaluate(account);
        return new JsonObject
        {
            ["account"] = account.Owner,
            ["value"] = state.Value,
            ["equity"] = state.Equity,
            ["maintenanceMargin"] = state.MaintenanceMargin,
        };
    }

    private static IEnumerable<JsonObject> ConvertCurve(string name, IEnumerable<MarginRisk> risks) =>
        MarginExposure.Moves.Zip(risks, (move, risk) => AddRisk(new() { ["market"] = name, ["move"] = move }, risk));

    private static JsonObject ConvertChange(MarketChange change) => new()
    {
        ["setting"] = change.Setting.Key,
        ["current"] = ConvertFigure(change.Current),
        ["proposed"] = ConvertFigure(change.Proposed),
    };
}
