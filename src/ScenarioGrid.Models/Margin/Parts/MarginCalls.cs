using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>Traders that meet margin calls with their own cash.</summary>
/// <remarks>
/// <para>The exchange calls for margin at the oracle prices. An owner pays only for an account that has equity at the
/// market prices, and only if the cash is enough to make it solvent at the oracle prices:</para>
/// <code>
/// called if   equity &lt; callRatio * maintenance margin
/// owner pays  min(initial margin - equity, cash)
/// </code>
/// </remarks>
/// <param name="accounts">Accounts of the exchange.</param>
/// <param name="callRatio">Multiple of the maintenance margin below which an owner is called.</param>
public sealed class MarginCalls(Accounts accounts, double callRatio) : Part
{
    /// <summary>First random draw number. Each cohort uses one draw.</summary>
    private const int FirstDraw = 1;

    /// <summary>Cash that each cohort can still add after a margin call. It is 0 for unresponsive cohorts.</summary>
    public Lane<Usd> CohortCash { get; } = Lane.State<Usd>(0, accounts.Rows.Length);

    /// <summary>Margin that traders added in response to margin calls.</summary>
    [Inflow("usd")] [Bounds(0)] public Lane<Usd> MarginAdded { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Adds the margin that called owners pay in this tick.</summary>
    /// <param name="tick">The tick.</param>
    /// <param name="isOpen">Paths on which the exchange takes deposits.</param>
    /// <param name="race">Probabilities that a called owner answers, before and after keepers act.</param>
    /// <param name="i">Index of the vector of paths.</param>
    /// <returns>The paths on which the owner of a liquidatable account answers only after keepers.</returns>
    internal Mask MeetCalls(in Tick tick, Mask isOpen, in BorrowerRace race, int i)
    {
        Mask isLate = false;
        for (var row = 0; row < accounts.Rows.Length; row++)
        {
            var cash = CohortCash[row, i];
            var canPay = (cash > 0) & isOpen;
            if (canPay.None)
            {
                continue;
            }

            var (equity, maintenance) = accounts.Evaluate(row, accounts.MarkPrices, i);
            var isCalled = canPay & (equity < maintenance * callRatio);
            if (isCalled.None)
            {
                continue;
            }

            var (initialMargin, hasOrder) = SumLegs(row, i);
            var hasMarketEquity = accounts.Evaluate(row, accounts.MarketPrices, i).Equity > 0;
            var isRescued = isCalled & !hasOrder & hasMarketEquity & (equity + cash > 0);
            var (now, later) = race.Decide(tick.Uniform(FirstDraw + row, i), equity < maintenance);
            isLate |= isRescued & later;
            var paid = Vec.Where(isRescued & now, Vec.Min(Vec.Max(initialMargin - equity, 0), cash));
            accounts.CohortBalance[row, i] += paid;
            CohortCash[row, i] -= paid;
            MarginAdded[i] += paid;
        }

        return isLate;
    }

    private (Vec InitialMargin, Mask HasOrder) SumLegs(int row, int i)
    {
        Vec margin = 0;
        Mask hasOrder = false;
        for (var leg = accounts.Rows[row].FirstLeg; leg < accounts.Rows[row].EndLeg; leg++)
        {
            var value = Vec.Abs(accounts.CohortSize[leg, i]) * accounts.MarkPrices.Gross[accounts.Legs[leg].Factor];
            margin += value * accounts.Legs[leg].InitialRate;
            hasOrder |= accounts.Ordered[leg, i] > 0;
        }

        return (margin, hasOrder);
    }
}
