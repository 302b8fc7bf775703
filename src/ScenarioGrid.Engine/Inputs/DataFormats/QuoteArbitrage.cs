using MathNet.Numerics.Statistics;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.MarketData;

namespace ScenarioGrid.Engine.Inputs.DataFormats;

/// <summary>The search for butterfly and calendar arbitrage among option quotes.</summary>
/// <remarks>
/// Every quote is converted to a call on the median forward of its expiry. Strikes and prices are shares of that
/// forward. The cheapest portfolio of asks that pays at least as much as a call lies on the lower convex hull of the
/// asks. A bid above the hull of its own expiry, or of the next one, is an arbitrage.
/// </remarks>
internal static class QuoteArbitrage
{
    /// <summary>The profit, as a share of the forward, that counts as rounding or as a delay between quotes.</summary>
    private const double Tolerance = 0.0005;

    private const int MaxListed = 3;

    /// <summary>Reports the quotes that allow arbitrage, with the most profitable first.</summary>
    /// <param name="rows">All quotes. Calls are compared with calls, and puts with puts.</param>
    /// <param name="fitted">The quotes that a surface uses, which are also compared across the types.</param>
    /// <param name="problems">The collector of the warning.</param>
    public static void Warn(List<OptionQuoteRow> rows, List<OptionQuoteRow> fitted, DiagnosticBag problems)
    {
        IEnumerable<OptionQuoteRow>[] sets = [fitted, .. rows.GroupBy(row => row.Type is ['c' or 'C', ..])];
        var chains = sets.SelectMany(set => set.Where(row => row.Quote is not null).GroupBy(row => row.Asset));
        var found = chains.SelectMany(Find).Concat(rows.Select(HoldToExpiry)).Where(trade => trade.Profit > Tolerance);
        var ranked = found.OrderByDescending(trade => trade.Profit).DistinctBy(trade => trade.Row);
        if (ranked.ToList() is [var worst, ..] trades)
        {
            problems.Warn(worst.Row.File, worst.Row.Line, 1, "ARBITRAGE", $"quotes allow arbitrage ({trades.Count}): "
                + $"{string.Join("; ", trades.Take(MaxListed).Select(Describe))}. Correct or remove stale quotes");
        }
    }

    private static string Describe(Trade trade) => $"line {trade.Row.Line} earns "
        + $"{QuantityFormat.Number(Math.Round(trade.Profit * 1e4, 1))} bps of the forward against the {trade.Cover}";

    /// <summary>Returns the purchase of an option against a forward, which pays at least the intrinsic value.</summary>
    private static Trade HoldToExpiry(OptionQuoteRow row)
    {
        var intrinsic = row.IsInTheMoney ? Math.Abs(1 - row.Strike / row.Forward) : 0;
        return new Trade(row, row.Ask > 0 ? intrinsic - row.Ask.Value : 0, "forward");
    }

    private static IEnumerable<Trade> Find(IEnumerable<OptionQuoteRow> rows)
    {
        var expiries = rows.GroupBy(row => row.Expiry).OrderBy(expiry => expiry.Key).Select(CreateCalls).ToList();
        var hulls = expiries.ConvertAll(CreateHull);
        return
            from expiry in expiries.Index()
            from call in expiry.Item
            from hull in hulls.Skip(expiry.Index).Take(2)
            select CoverSale(call, hull);
    }

    /// <summary>Returns the latest quote of each strike of an expiry as a call, by ascending strike.</summary>
    private static List<Call> CreateCalls(IEnumerable<OptionQuoteRow> expiry)
    {
        var forward = expiry.Select(row => row.Forward).Median();
        Call ToCall(OptionQuoteRow row)
        {
            var strike = row.Strike / forward;
            var sqrtYears = Math.Sqrt(row.Quote!.Value.Years);
            double Price(double volatility) => Math.Max(1 - strike, 0)
                + SurfaceFit.GetTimeValue(strike, Math.Max(volatility, SurfaceFit.MinVolatility) * sqrtYears);
            return new Call(row, strike, Price(row.Spread.Bid), Price(row.Spread.Ask));
        }

        var latest = expiry.OrderByDescending(row => row.Time).DistinctBy(row => row.Strike);
        return [.. latest.OrderBy(row => row.Strike).Select(ToCall)];
    }

    /// <summary>Returns the lower convex hull of the asks, as far as it falls.</summary>
    private static List<Call> CreateHull(List<Call> calls)
    {
        List<Call> hull = [];
        foreach (var call in calls)
        {
            if (hull is [.., var last] && call.Ask >= last.Ask)
            {
                continue;
            }

            while (hull is [.., var left, var middle] && middle.Ask >= Interpolate(left, call, middle.Strike))
            {
                hull.RemoveAt(hull.Count - 1);
            }

            hull.Add(call);
        }

        return hull;
    }

    /// <summary>Returns the sale of a call against the cheapest asks that cover it.</summary>
    private static Trade CoverSale(Call sold, List<Call> hull)
    {
        var index = hull.BinarySearch(sold, Comparer<Call>.Create((one, other) => one.Strike.CompareTo(other.Strike)));
        var below = index >= 0 ? index : ~index - 1;
        if (below < 0)
        {
            return new Trade(sold.Row, Profit: 0, Cover: "");
        }

        var left = hull[below];
        if (index >= 0 || below == hull.Count - 1)
        {
            return new Trade(sold.Row, sold.Bid - left.Ask, $"option in line {left.Row.Line}");
        }

        var right = hull[below + 1];
        var cover = $"options in lines {left.Row.Line} and {right.Row.Line}";
        return new Trade(sold.Row, sold.Bid - Interpolate(left, right, sold.Strike), cover);
    }

    private static double Interpolate(Call left, Call right, double strike) =>
        left.Ask + (right.Ask - left.Ask) * (strike - left.Strike) / (right.Strike - left.Strike);

    private sealed record Call(OptionQuoteRow Row, double Strike, double Bid, double Ask);

    private sealed record Trade(OptionQuoteRow Row, double Profit, string Cover);
}
