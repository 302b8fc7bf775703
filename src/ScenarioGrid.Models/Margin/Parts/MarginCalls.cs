using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>Traders that meet margin calls with their own cash.</summary>
/// <remarks>
/// <para>The exchange calls for margin at the oracle price P. An owner pays only for a position that has equity at the
/// market price, and only if the cash is enough to make it solvent at P:</para>
/// <code>
/// called if   equity &lt; callMargin * |size| * P
/// owner pays  min(initialMargin * |size| * P - equity, cash)
/// </code>
/// </remarks>
/// <param name="rows">Total number of long and short cohorts.</param>
/// <param name="maintenanceMargin">Share of a position's value below which it is liquidatable.</param>
/// <param name="callMargin">Share of a position's value below which its owner is called.</param>
/// <param name="initialMargin">Share of its value to which the owner restores the margin.</param>
public sealed class MarginCalls(int rows, double maintenanceMargin, double callMargin, double initialMargin) : Part
{
    /// <summary>First random draw number. Each cohort uses one draw.</summary>
    private const int FirstDraw = 1;

    /// <summary>Cash that each cohort can still add after a margin call. It is 0 for unresponsive cohorts.</summary>
    public Lane<Usd> CohortCash { get; } = Lane.State<Usd>(0, rows);

    /// <summary>Margin that traders added in response to margin calls.</summary>
    [Inflow("usd")] [Bounds(0)] public Lane<Usd> MarginAdded { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Adds the margin that called owners pay in this tick.</summary>
    /// <param name="tick">The tick.</param>
    /// <param name="accounts">Accounts of the exchange.</param>
    /// <param name="isOpen">Paths on which the exchange takes deposits.</param>
    /// <param name="race">Probabilities that a called owner answers, before and after keepers act.</param>
    /// <param name="i">Index of the vector of paths.</param>
    /// <returns>The paths on which the owner of a liquidatable position answers only after keepers.</returns>
    public Mask MeetCalls(in Tick tick, Accounts accounts, Mask isOpen, in BorrowerRace race, int i)
    {
        Mask isLate = false;
        var oraclePrice = accounts.OraclePrice[i];
        var netOraclePrice = accounts.NetPrice(i);
        for (var row = 0; row < rows; row++)
        {
            var value = Vec.Abs(accounts.CohortSize[row, i]) * oraclePrice;
            var equity = accounts.Equity(row, netOraclePrice, i);
            var cash = CohortCash[row, i];
            var isCalled = (equity < value * callMargin) & (cash > 0) & isOpen & !(accounts.Ordered[row, i] > 0);
            if (isCalled.None)
            {
                continue;
            }

            var isWorthRescuing = (accounts.MarketEquity(row, i) > 0) & (equity + cash > 0);
            var (now, later) = race.Decide(tick.Uniform(FirstDraw + row, i), equity < value * maintenanceMargin);
            var answers = isCalled & isWorthRescuing & now;
            isLate |= isCalled & isWorthRescuing & later;
            var paid = Vec.Where(answers, Vec.Min(Vec.Max(value * initialMargin - equity, 0), cash));
            accounts.CohortBalance[row, i] += paid;
            CohortCash[row, i] -= paid;
            MarginAdded[i] += paid;
        }

        return isLate;
    }
}
