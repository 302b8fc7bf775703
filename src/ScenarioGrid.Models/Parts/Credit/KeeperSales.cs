using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>Keepers' sales of seized collateral at one venue, and the capital that these sales tie up.</summary>
/// <param name="slot">Slot that names the venue or router.</param>
public abstract class KeeperSales(string slot) : Part
{
    /// <summary>
    /// Collateral sales by keepers and borrowers' bots. The open amount includes only keepers' tokens.
    /// </summary>
    [FeedbackLoop(nameof(LoanMarket.Liquidated), nameof(Waterfall.BadDebt))]
    public Orders<Token> Sales { get; } = new(slot);

    /// <summary>Quote reserve of the venue on which collateral is sold.</summary>
    public Lane<Usd> ReserveQuote { get; } = Lane.Input<Usd>(slot + ".reserveQuote");

    /// <summary>Tokens that keepers sell in this tick.</summary>
    public Lane<Token> Sold { get; } = Lane.State<Token>();

    /// <summary>Cost of the tokens that keepers sell in this tick.</summary>
    public Lane<Usd> Spent { get; } = Lane.State<Usd>();

    /// <summary>Keepers' capital tied up in unsettled sales.</summary>
    public Lane<Usd> InFlight { get; } = Lane.State<Usd>();

    /// <summary>Keepers' tokens that the venue did not fill.</summary>
    public Lane<Token> Unsold { get; } = Lane.State<Token>();

    /// <summary>
    /// Settles the filled part of earlier sales. Keepers' capital stays tied up in the unfilled part.
    /// </summary>
    /// <returns>Keepers' profit in dollars.</returns>
    public Vec SettleSales(Vec debtCost, int i)
    {
        var fillsNextTick = Sales.Latency[i] < 1.5;
        var notYetDue = Vec.Where(!fillsNextTick, Sold[i]);
        var notYetDueCost = Vec.Where(!fillsNextTick, Spent[i]);
        var due = Sales.Open[i] + (Sold[i] - notYetDue);
        var dueCost = InFlight[i] + (Spent[i] - notYetDueCost);
        var filledShare = Sales.Fill[i];
        var profit = filledShare * due * Sales.AveragePrice[i] - filledShare * dueCost * debtCost;
        Unsold[i] = due * (1 - filledShare);
        Sales.Open[i] = Unsold[i] + notYetDue;
        InFlight[i] = dueCost * (1 - filledShare) + notYetDueCost;
        Sales.Order[i] = 0;
        Sold[i] = 0;
        Spent[i] = 0;
        return profit;
    }

    /// <summary>Offers the tokens again that a venue returned. A router retries by itself.</summary>
    public void OfferUnsold(int i) => Sales.Order[i] += Vec.Where(Sales.Latency[i] < 1.5, Unsold[i]);

    /// <summary>Returns the profit in dollars that unsettled sales would make at a price.</summary>
    public Vec GetUnrealisedProfit(Vec price, Vec debtCost, int i) =>
        (Sold[i] + Sales.Open[i]) * price * (1 - Sales.Fee[i]) - (Spent[i] + InFlight[i]) * debtCost;

    /// <summary>
    /// Returns the constant-product reserves that keepers expect after pending sales have executed. If the venue
    /// reports its depth at several prices (a liquidity ladder), these are the reserves of a pool with the same depth
    /// down to 10 % below the spot price.
    /// </summary>
    public (Vec Base, Vec Quote) GetExpectedReserves(Vec debtCost, int i)
    {
        var baseReserve = Sales.Reserve[i];
        var quoteReserve = ReserveQuote[i] / debtCost;
        var unsold = Unsold[i];
        var hasLadder = Sales.HasLadder[i];
        var equivalentReserve = Vec.Max(Sales.EquivalentReserve(i, LiquidityLadder.Bins - 1), 1e-9);
        baseReserve = Vec.Select(hasLadder, equivalentReserve, baseReserve);
        quoteReserve = Vec.Select(hasLadder, equivalentReserve * Sales.Spot[i] / debtCost, quoteReserve);
        var baseAfterSales = baseReserve + unsold * (1 - Sales.Fee[i]);
        var hasUnsold = unsold > 0;
        var quoteAfterSales = Vec.Select(hasUnsold, baseReserve * quoteReserve / baseAfterSales, quoteReserve);
        return (Vec.Select(hasUnsold, baseAfterSales, baseReserve), quoteAfterSales);
    }
}
