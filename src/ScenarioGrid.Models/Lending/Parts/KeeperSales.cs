using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>Keepers' sales of seized collateral at one venue, and the capital that these sales tie up.</summary>
/// <param name="slot">Slot that names the venue or router.</param>
public abstract class KeeperSales(string slot) : Part
{
    /// <summary>Largest share of a reserve that restoring the consumed depth removes. It keeps prices finite.</summary>
    public const double MaxRestoredShare = 0.9;

    /// <summary>
    /// Collateral sales by keepers and borrowers' bots. The open amount includes only keepers' tokens.
    /// </summary>
    [FeedbackLoop(nameof(LoanMarket.Liquidated), nameof(Waterfall.BadDebt))]
    public Orders<Token> Sales { get; } = new(slot);

    /// <summary>Claim of these sales on the venue's depth.</summary>
    public DepthClaim<Token> SaleClaim { get; } = new(slot);

    /// <summary>Quote reserve of the venue on which collateral is sold.</summary>
    public Lane<Usd> ReserveQuote { get; } = Lane.Input<Usd>(slot + ".reserveQuote");

    /// <summary>Price on the venue's market, or 0 if none is connected.</summary>
    public Lane<UsdPerToken> VenueMarketPrice { get; } = Lane.Input<UsdPerToken>(slot + "/market.price", fallback: 0);

    /// <summary>Tokens that keepers sell in this tick.</summary>
    public Lane<Token> Sold { get; } = Lane.State<Token>();

    /// <summary>Cost of the tokens that keepers sell in this tick.</summary>
    public Lane<Usd> Spent { get; } = Lane.State<Usd>();

    /// <summary>Keepers' capital tied up in unsettled sales.</summary>
    public Lane<Usd> InFlight { get; } = Lane.State<Usd>();

    /// <summary>Keepers' tokens that the venue did not fill.</summary>
    public Lane<Token> Unsold { get; } = Lane.State<Token>();

    /// <summary>The part of <see cref="InFlight"/> that is tied up in unfilled sales.</summary>
    public Lane<Usd> UnsoldCost { get; } = Lane.State<Usd>();

    /// <summary>Number of slices into which this tick's sales are divided. Less than 1 counts as 1.</summary>
    public Lane<Number> Slices { get; } = Lane.State<Number>();

    /// <summary>
    /// Returns the share of their rounds in which keepers have their capital back. After a sale at a router, it is
    /// missing in the next block.
    /// </summary>
    public Vec GetTurnover(in KeeperRounds rounds, int i) =>
        Vec.Select(Sales.Latency[i] < 1.5, 1, 1 / (1 + rounds.Attempts.PerBlock));

    /// <summary>Claims depth for tokens that may come up for sale in this tick, and for those still unsold.</summary>
    public void ClaimSales(Vec tokens, int i) => SaleClaim.Amount[i] = Vec.Where(Sales.IsUp[i], tokens + Unsold[i]);

    /// <inheritdoc cref="IDepthClaimant.ConfirmClaims"/>
    public void ConfirmSales(int i) => SaleClaim.Amount[i] = Sales.Order[i];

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
        UnsoldCost[i] = dueCost * (1 - filledShare);
        InFlight[i] = UnsoldCost[i] + notYetDueCost;
        Slices[i] = 0;
        Sales.Order[i] = 0;
        Sold[i] = 0;
        Spent[i] = 0;
        return profit;
    }

    /// <summary>
    /// Completes this tick's sell order with the tokens that a venue returned. A router retries by itself.
    /// </summary>
    public void SendSales(in Tick tick, int i)
    {
        Sales.Order[i] += Vec.Where(Sales.Latency[i] < 1.5, Unsold[i]);
        var lacking = (Slices[i] > 1).Any ? GetLackingInLaterSlices(Sales.Refills(tick, i), i) : 0;
        Sales.Slice(tick, i, Slices[i], SaleClaim.GetShare(i), lacking);
    }

    /// <summary>Returns the profit in dollars that unsettled sales would make at a price.</summary>
    public Vec GetUnrealisedProfit(Vec price, Vec debtCost, int i) =>
        (Sold[i] + Sales.Open[i]) * price * (1 - Sales.Fee[i]) - (Spent[i] + InFlight[i]) * debtCost;

    /// <summary>
    /// Returns the bids that keepers expect after pending sales have executed. The venue offers its depth once per
    /// slice, and the slices after the first also get the depth that earlier ticks have consumed. Keepers count only on
    /// their share of the depth.
    /// </summary>
    internal ExpectedBids GetExpectedBids(Vec debtCost, Vec slices, int i)
    {
        var baseReserve = Sales.Reserve[i];
        var quoteReserve = ReserveQuote[i] / debtCost;
        var hasLadder = Sales.HasLadder[i];
        var equivalentReserve = Vec.Max(Sales.EquivalentReserve(i, PoolFit.Point), 1e-9);
        var multiple = slices * SaleClaim.GetShare(i);
        baseReserve = Vec.Select(hasLadder, equivalentReserve, baseReserve) * multiple;
        quoteReserve = Vec.Select(hasLadder, equivalentReserve * Sales.Spot[i] / debtCost, quoteReserve) * multiple;
        var unsold = Unsold[i] - Vec.Min(GetRestoredInLaterSlices(slices, i), MaxRestoredShare * baseReserve);
        var feeFactor = 1 - Sales.Fee[i];
        var baseAfterSales = baseReserve + unsold * feeFactor;
        var hasUnsold = Vec.Abs(unsold) > 0;
        return new ExpectedBids(Sales, i)
        {
            Base = Vec.Select(hasUnsold, baseAfterSales, baseReserve),
            Quote = Vec.Select(hasUnsold, baseReserve * quoteReserve / baseAfterSales, quoteReserve),
            FeeFactor = feeFactor,
            DebtCost = debtCost,
            HasLadder = hasLadder,
            Multiple = multiple,
            Pending = unsold * feeFactor,
            SafeInput = PoolFit.GetSafeInput(Sales, i) * multiple,
        };
    }

    /// <summary>
    /// Returns the tokens by which keepers' share of a refilled venue is deeper than it is now. After a sale,
    /// arbitrageurs restore a pool only to the lower edge of its fee band, so the result can be negative.
    /// </summary>
    public Vec GetRestored(int i) => (Sales.Consumed[i] - GetWithinFeeBand(i)) * SaleClaim.GetShare(i);

    /// <summary>Returns the tokens that the slices after the first add to the present depth, in all.</summary>
    private Vec GetRestoredInLaterSlices(Vec slices, int i) =>
        (slices - 1) * Sales.Consumed[i] * SaleClaim.GetShare(i) - GetLackingInLaterSlices(slices, i);

    /// <summary>Returns the tokens that the slices after the first lack because of the fee band, in all.</summary>
    /// <remarks>
    /// Only the first slice gets the depth within the band, which a falling market keeps opening. Arbitrageurs absorb
    /// those tokens as slowly as any others, so the next block also lacks the part that they have not yet absorbed.
    /// </remarks>
    private Vec GetLackingInLaterSlices(Vec slices, int i)
    {
        var refilledShare = Vec.Clamp(Sales.BlockInterval[i] / Vec.Max(Sales.RefillTime[i], 1e-9), 1e-9, 1);
        var withinBand = GetWithinFeeBand(i);
        var hasNextBlock = Vec.Min((slices - 1) / refilledShare, 1);
        var unabsorbed = Vec.Min(hasNextBlock * (1 - refilledShare) * withinBand, (slices - 1) * Sales.Consumed[i]);
        return ((slices - 1) * withinBand + unabsorbed) * SaleClaim.GetShare(i);
    }

    /// <summary>Returns the sales that a pool takes before its price leaves the fee band.</summary>
    private Vec GetWithinFeeBand(int i)
    {
        var feeFactor = 1 - Sales.Fee[i];
        var reserve = Sales.Reserve[i];
        var refilled = reserve - Sales.Consumed[i] * feeFactor;
        var atEdge = Vec.Sqrt(reserve * ReserveQuote[i] / (VenueMarketPrice[i] * feeFactor));
        var hasBand = !Sales.HasLadder[i] & (VenueMarketPrice[i] > 0) & (refilled > 0);
        return Vec.Where(hasBand, Vec.Clamp(atEdge, refilled, refilled / feeFactor) - refilled) / feeFactor;
    }
}
