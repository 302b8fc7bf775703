using ScenarioGrid.Models.Formulas.Fees;
using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Lending.Parts;

/// <summary>Collateral that is auctioned at one time.</summary>
/// <param name="Tokens">Tokens on sale.</param>
/// <param name="Tab">Amount to raise.</param>
/// <param name="Vaults">Number of vaults.</param>
internal readonly record struct AuctionBacklog(Vec Tokens, Vec Tab, Vec Vaults);

/// <summary>Expected terms of an auction. Money is in units of debt.</summary>
/// <param name="Price">Mean price of a token that is not sold for a zero bid.</param>
/// <param name="GasCost">Amount that buyers deduct from their payment for each lot.</param>
/// <param name="ZeroBidShare">Share of the lots that is sold for a zero bid.</param>
internal readonly record struct AuctionOutcome(Vec Price, Vec GasCost = default, Vec ZeroBidShare = default)
{
    /// <summary>Returns the debt that the auctions of a number of identical lots fail to raise.</summary>
    public Vec GetLoss(Vec tokens, Vec debt, Vec lots) =>
        ZeroBidShare * debt + (1 - ZeroBidShare) * Vec.Max(debt - GetProceeds(tokens, lots), 0);

    /// <summary>Returns the most that a number of lots can raise without a zero bid.</summary>
    public Vec GetProceeds(Vec tokens, Vec lots) => Vec.Max(tokens * Price - lots * GasCost, 0);
}

/// <summary>The expected outcome of the auctions that are unfinished or still to come at the end of a run.</summary>
/// <remarks>
/// <para>
/// The venue's spot price is no guide to this outcome. It recovers while keepers are absent, however much collateral
/// is waiting. The forecast applies the equations of <see cref="Auctions"/> to a new auction of the backlog, with
/// expected values in place of random draws. Collateral that this auction leaves unsold gets the same terms later.
/// </para>
/// <para>
/// Prices, depth and keepers' latency stay at their final values. Halts and outages are assumed to end. The venue is
/// approximated by a constant-product pool at the market price. A venue with a ladder offers at most the depth that has
/// been consumed and the depth of its ladder.
/// </para>
/// </remarks>
internal sealed class AuctionForecast(Auctions.Parameters p, Liquidators.Parameters keepers)
{
    /// <summary>Returns the expected outcome. Its price is at most that of the refilled venue.</summary>
    public AuctionOutcome Compute(Auctions auctions, Loans loans, in AuctionBacklog backlog, int i)
    {
        var bids = GetRefilledBids(loans, i);
        var outcome = p.Auction == AuctionKind.Flip
            ? ComputeEnglish(auctions.Duration, loans.Liquidators, backlog, bids, i)
            : ComputeDutch(auctions.GetSteps(p.Tail), loans, backlog, bids, i);
        return outcome with { Price = Vec.Min(outcome.Price, loans.RefilledValue(i)) };
    }

    private static ExpectedBids GetRefilledBids(Loans loans, int i)
    {
        var bids = loans.Liquidators.GetExpectedBids(slices: 1, i);
        var marketPrice = loans.MarketPrice(i) / bids.DebtCost;
        var baseReserve = Vec.Sqrt(bids.Base * bids.Quote / marketPrice);
        return bids with
        {
            Base = baseReserve,
            Quote = baseReserve * marketPrice,
            Pending = -loans.Liquidators.GetRestored(i) * bids.FeeFactor,
            SafeInput = 0,
        };
    }

    private AuctionOutcome ComputeEnglish(
        double window, Liquidators liquidators, in AuctionBacklog backlog, in ExpectedBids bids, int i)
    {
        var blocks = Vec.Max(backlog.Vaults / liquidators.KeeperBidding.BlockSpace.GetRoundCapacity(i), 1);
        var fundedShare = Vec.Min(keepers.KeeperCapital / liquidators.DebtCost(i) * blocks / backlog.Tab, 1);
        var bidders = p.Bidders * fundedShare * liquidators.KeeperBidding.SufficientBidShare(i)
            * liquidators.Keepers.ReactionProbability(window, i);
        var slices = 1 + (blocks - 1) * Keepers.DefaultBlockSeconds / GetRefillTime(liquidators, i);
        var poolPrice = bids.FeeFactor * bids.Quote / (bids.Base + bids.FeeFactor * backlog.Tokens / slices);
        var averagePrice = bids.LimitAveragePrice(poolPrice, backlog.Tokens / slices, priceRatio: 1);
        var value = averagePrice * (1 - p.BidMargin * Bids.ExpectedSecondLowestMargin(bidders));
        return new AuctionOutcome(value / (1 + p.BidStep), ZeroBidShare: AuctionRules.GetSingleBidShare(bidders));
    }

    private AuctionOutcome ComputeDutch(
        int steps, Loans loans, in AuctionBacklog backlog, in ExpectedBids bids, int i)
    {
        var liquidators = loans.Liquidators;
        var seconds = p.Tail / steps;
        var blocks = seconds / Keepers.DefaultBlockSeconds;
        var perBlock = liquidators.Keepers.ReactionProbability(Keepers.DefaultBlockSeconds, i)
            * liquidators.KeeperBidding.SufficientBidShare(i);
        var probability = 1 - LaneMath.Pow(1 - perBlock, blocks);
        var rounds = Vec.Select(probability > 0, Vec.Max(perBlock * blocks / probability, 1), 1);
        var capital = rounds * keepers.KeeperCapital / liquidators.DebtCost(i);
        var refills = seconds / GetRefillTime(liquidators, i);
        var slices = Vec.Clamp(refills, 1, rounds);
        var top = loans.OraclePrice[i] * p.TopMultiple;
        var sales = default(SlicedSales);
        var paid = Vec.Zero;
        for (var step = 1; step <= steps; step++)
        {
            var price = AuctionRules.PriceAt(p.PriceDecay, top, step * seconds, p.Cut, p.StepTime, p.LinearDecayTime);
            var breakEven = price * (1 + keepers.KeeperMargin + keepers.FlashFee);
            var sellable = bids.GetSellable(breakEven, bonusFactor: 1);
            var wanted = Vec.Min((sellable - sales.Displacement) * slices, capital / price);
            var offered = Vec.Min(backlog.Tokens - sales.Total, (backlog.Tab - paid) / price);
            var taken = Vec.Where(price > top * p.Cusp, probability * Vec.Max(Vec.Min(wanted, offered), 0));
            paid += taken * price;
            sales.Add(taken, slices);
            sales.Refill(refills);
        }

        // Without any buyer, the collateral is worth no more than the lowest price at which it was offered.
        var lastPrice = AuctionRules.PriceAt(p.PriceDecay, top, p.Tail.Value, p.Cut, p.StepTime, p.LinearDecayTime);
        var meanPrice = Vec.Select(sales.Total > 0, paid / sales.Total, Vec.Max(lastPrice, top * p.Cusp));
        return new AuctionOutcome(meanPrice, liquidators.GasCost(i));
    }

    private static Vec GetRefillTime(Liquidators liquidators, int i) =>
        Vec.Max(liquidators.Sales.RefillTime[i], Keepers.DefaultBlockSeconds);
}
