using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Engine.Inputs.Perpetuals;
using ScenarioGrid.Kernel.Margin;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>The text of a <see cref="MarginExposure"/>.</summary>
public static class MarginSummary
{
    private const int ListedMarkets = 8;

    /// <summary>Describes the book, and first the result of any shock or change.</summary>
    public static ExposureSummary Create(MarginExposure exposure, string title)
    {
        ArgumentNullException.ThrowIfNull(exposure);
        const string Scope = "Moves are instantaneous. These figures ignore liquidations, their price impact and the "
            + "insurance fund.";
        TextTable[] book = [TabulateMarkets(exposure), TabulateAccounts(exposure)];
        TextTable[] moves =
        [
            TabulateMoves(
                exposure, "Liquidatable positions after a price move, in USD at the moved prices", risk => risk.Value),
            TabulateMoves(exposure, "Negative equity after a price move, in USD", risk => risk.NegativeEquity),
        ];
        TextBlock[] blocks = exposure.Proposal is { } proposal
            ? [.. proposal.Markets.Select(market => DescribeMarket(exposure, proposal, market))]
            : [new("book", "Book", book, []), new("moves", "Price moves", moves, [])];
        string[] sentences =
            [.. DescribeResult(exposure), DescribeBook(exposure), Describe(exposure.Reconciliation), Scope];
        return new ExposureSummary(title, sentences, blocks);
    }

    private static string Dollars(double value) => value is Quantity.None ? "none" : Figures.FormatDollars(value);

    private static string Percent(double share) => Figures.Format(share, Fraction.Info);

    private static string Whole(int count) => FormattableString.Invariant($"{count:N0}");

    private static string Describe(MarginRisk risk) => risk.Accounts == 0
        ? "no account is liquidatable"
        : $"positions of {Dollars(risk.Value)} in {Prose.Count(risk.Accounts, "account")} are liquidatable, "
            + $"and negative equity is {Dollars(risk.NegativeEquity)}";

    private static IEnumerable<string> DescribeResult(MarginExposure exposure)
    {
        if (exposure.Proposal is { } proposal)
        {
            yield return $"As a result of the change alone, {Describe(proposal.FindLiquidatableAtOnce())}.";
        }

        if (exposure.Book.Accounts.Count > 1 && OpenInterest.Sum(exposure.Interests).Shorts == 0)
        {
            yield return "All positions are long. Shorts need a negative size or a column 'side'.";
        }

        var when = exposure.Shock is null ? "At today's prices" : "After the shock";
        yield return $"{when} and under today's terms, {Describe(exposure.AfterShock)}.";
        if (exposure is { Shock: not null, AfterChange: { } proposed })
        {
            yield return $"{when} and under the proposed terms, {Describe(proposed)}.";
        }
    }

    private static string DescribeBook(MarginExposure exposure)
    {
        var accounts = exposure.Book.Accounts;
        var total = OpenInterest.Sum(exposure.Interests);
        var positions = Whole(accounts.Sum(account => account.Positions.Count));
        var tokens = accounts.Sum(account => account.TokenCollateral);
        var caveat = tokens > 0
            ? $" It includes {Dollars(tokens)} in tokens, whose haircut and price moves only a campaign applies."
            : "";
        var equity = Dollars(accounts.Sum(account => account.Equity));
        return $"Accounts: {Whole(accounts.Count)}. Positions: {positions}. Longs are worth {Dollars(total.Longs)} and "
            + $"shorts {Dollars(total.Shorts)}. Traders' equity is {equity}.{caveat}";
    }

    private static string Describe(Reconciliation check) => check.Compared == 0
        ? "The book was not reconciled with the exchange. For that, add a column 'liquidationPrice' beside the equity."
        : $"{Whole(check.Agreeing)} of the exchange's {Whole(check.Compared)} liquidation prices are reproduced within "
            + $"{Percent(Reconciliation.Tolerance)}, which covers {Percent(1 - check.DifferingShare)} of their value.";

    private static TextTable TabulateMarkets(MarginExposure exposure)
    {
        string[] FormatRow(int index)
        {
            var market = exposure.Book.Markets[index];
            var (longs, shorts) = exposure.Interests[index];
            string[] margins = [Percent(market.Tiers[0].InitialMargin), Percent(market.Tiers[0].MaintenanceMargin)];
            return [market.Name, Dollars(longs), Dollars(shorts), .. margins, Dollars(market.OpenInterestCap)];
        }

        string[] headings = ["market", "longs", "shorts", "initial margin", "maintenance", "cap"];
        var listed = exposure.MarketsBySize.Take(ListedMarkets).ToList();
        var caption = $"Largest markets ({listed.Count} of {exposure.Book.Markets.Count}), with their first tiers";
        return new TextTable(caption, headings, listed.Select(FormatRow));
    }

    private static TextTable TabulateAccounts(MarginExposure exposure)
    {
        string[] FormatRow(MarginAccount account)
        {
            var book = exposure.Book;
            var state = book.Evaluate(account);
            var largest = account.Positions.MaxBy(book.GetValue);
            var side = $"{book.Markets[largest.Market].Name} {(largest.IsLong ? "long" : "short")}";
            return [account.Owner, side, Dollars(state.Value), Dollars(state.Equity), Dollars(state.MaintenanceMargin)];
        }

        string[] headings = ["account", "largest position", "positions", "equity", "maintenance margin"];
        return new TextTable("Largest accounts", headings, exposure.LargestAccounts.Select(FormatRow), textColumns: 2);
    }

    private static TextTable TabulateMoves(MarginExposure exposure, string caption, Func<MarginRisk, double> getAmount)
    {
        string Format(MarginRisk risk) => Dollars(getAmount(risk)).Replace("$", "", StringComparison.Ordinal);
        var moves = MarginExposure.Moves.Select(move => (move > 0 ? "+" : "") + Percent(move));
        var rows = exposure.Curves.Select(curve => curve.Risks.Select(Format).Prepend(curve.Name).ToList());
        return new TextTable(caption, moves.Prepend("market"), rows);
    }

    private static TextBlock DescribeMarket(MarginExposure exposure, MarginProposal proposal, int index)
    {
        var current = proposal.Current.Markets[index];
        var proposed = proposal.Proposed.Markets[index];
        static string FormatTier(MarginMarket market, int tier) => tier < market.Tiers.Count
            ? $"from {Dollars(market.Tiers[tier].Start)}: {Percent(market.Tiers[tier].InitialMargin)} / "
                + Percent(market.Tiers[tier].MaintenanceMargin)
            : "none";
        string FormatRisk(MarginBook terms) =>
            exposure.GetOpenRisk(terms, index) is < Quantity.None and var risk ? Dollars(risk) : "unbounded";

        var rows = new List<string[]>();
        for (var tier = 0; tier < Math.Max(current.Tiers.Count, proposed.Tiers.Count); tier++)
        {
            rows.Add(
                [$"Tier {tier + 1} (initial / maintenance)", FormatTier(current, tier), FormatTier(proposed, tier)]);
        }

        rows.Add(["Open interest cap", Dollars(current.OpenInterestCap), Dollars(proposed.OpenInterestCap)]);
        rows.Add(["Open risk", FormatRisk(proposal.Current), FormatRisk(proposal.Proposed)]);
        var (longs, shorts) = exposure.Interests[index];
        var caption = $"Longs are worth {Dollars(longs)}, and shorts {Dollars(shorts)}";
        var move = Percent(Math.Abs(exposure.GetMove(index) ?? OpenInterest.DefaultMove));
        var note = new TextNote("Open risk", "The loss beyond their margin if new positions fill the cap at the "
            + $"highest leverage, and the price then moves against them by {move}.");
        var table = new TextTable(caption, ["term", "current", "proposed"], rows);
        return new TextBlock(FormattableString.Invariant($"market-{index}"), current.Name, [table], [note]);
    }
}
