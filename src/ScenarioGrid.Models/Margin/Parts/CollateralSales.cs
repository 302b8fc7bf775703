using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>The sale of the tokens that liquidated accounts have posted as margin.</summary>
/// <remarks>
/// <code>
/// seized    the share of the tokens by which a liquidation lowers the account's maintenance margin,
///           or all of them if its equity after the haircut is negative
/// sold      as fast as the venue allows within collateralMaxSlippage of the market price
/// bad debt  the dollars that the account still owes once its tokens are sold
/// </code>
/// <para>
/// An account owes the whole loss on its positions for as long as it has tokens. Until then the funds pay nothing for
/// it, and it is not deleveraged. A low oracle price or a high haircut therefore causes sales, but no bad debt by
/// itself. The order of these steps is assumed, and the sales pay no gas.
/// </para>
/// </remarks>
/// <param name="p">Parameters.</param>
/// <param name="accounts">Accounts of the exchange.</param>
/// <param name="pledges">The accounts of attackers.</param>
/// <param name="losses">The exchange's funds.</param>
public sealed class CollateralSales(
    CollateralParameters p, Accounts accounts, CollateralPledges pledges, LossAllocation losses) : Part
{
    /// <summary>Share of an amount below which a difference is a rounding error.</summary>
    private const double NegligibleShare = 1e-12;

    private readonly CollateralToken _token = accounts.Collateral;

    /// <summary>Proceeds of the collateral tokens that were sold in liquidations.</summary>
    [DisplayName("collateral sold")] [CreditLoss]
    [Inflow("usd")] [Bounds(0)] public Lane<Usd> CollateralSold { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Collateral tokens whose sale was settled in this tick.</summary>
    [Outflow("base")] public Lane<Token> CollateralDelivered { get; } = Lane.State<Token>();

    /// <summary>Market price of the token in the previous tick, against which the sellers' loss is measured.</summary>
    public Lane<UsdPerToken> CollateralOrderPrice { get; } = Lane.State<UsdPerToken>();

    /// <summary>Claims depth for the tokens that are seized, or that this tick may seize.</summary>
    internal void ClaimDepth(Mask isOpen, int i)
    {
        var tokens = GetUnordered(i);
        for (var row = 0; row < _token.Attackers; row++)
        {
            var isAtRisk = accounts.IsBelowMargin(row, accounts.MarkPrices, i);
            tokens += Vec.Where(isAtRisk, _token.Tokens[row, i] - _token.Seized[row, i]);
        }

        _token.Claim.Amount[i] = Vec.Where(isOpen, tokens);
    }

    /// <summary>Divides the filled orders among the holders, in proportion to their seized tokens.</summary>
    internal void Settle(int i)
    {
        (CollateralDelivered[i], CollateralSold[i], _) = _token.Sales.Settle(i);
        var isSold = CollateralDelivered[i] > 0;
        if (isSold.None)
        {
            return;
        }

        var total = _token.Sum(_token.Seized, i);
        var ratio = Vec.Where(isSold, CollateralDelivered[i] / total);
        var soldShare = Vec.Select(ratio > 1 - NegligibleShare, 1, ratio);
        for (var holder = 0; holder <= _token.Attackers; holder++)
        {
            var sold = _token.Seized[holder, i] * soldShare;
            var proceeds = Vec.Where(sold > 0, CollateralSold[i] * (_token.Seized[holder, i] / total));
            _token.Seized[holder, i] -= sold;
            _token.Tokens[holder, i] -= sold;
            Credit(holder, proceeds, slippage: sold * CollateralOrderPrice[i] - proceeds, i);
        }

        pledges.Lendable[i] += CollateralSold[i];
    }

    /// <summary>Writes off the debts of empty accounts, and seizes all tokens of those without equity.</summary>
    /// <param name="canAct">The paths on which keepers act in this tick.</param>
    /// <param name="i">Index of the vector of paths.</param>
    internal void Review(Mask canAct, int i)
    {
        for (var row = 0; row < _token.Attackers; row++)
        {
            var (equity, maintenance) = accounts.Evaluate(row, accounts.MarkPrices, i);
            if (!accounts.PostsTokens(row) || (equity < 0).None)
            {
                continue;
            }

            _token.Seize(row, (canAct & (equity < 0) & accounts.HasAcceptedPrices(row, i)).ToIndicator(), i);
            var isEmpty = !accounts.HoldsTokens(row, i) & (maintenance < CollateralToken.Dust);
            var deficit = Vec.Where(isEmpty, Vec.Max(-equity, 0));
            accounts.CohortBalance[row, i] += deficit;
            accounts.Attribute(row, deficit, isRealised: true, i);
            losses.Allocate(deficit, accounts.MarkPrices, i);
        }

        // Rounding must not make a withdrawal of the whole margin liquidatable.
        var isShort = pledges.GetEquity(accounts.MarkPrices.Collateral * (1 + NegligibleShare), i) < 0;
        _token.Seize(_token.Attackers, (canAct & isShort & _token.PriceCheck.IsAccepted(i)).ToIndicator(), i);
        var value = _token.Tokens[_token.Attackers, i] * accounts.MarketPrices.Collateral;
        RealiseAttackLoss(accounts.MarkPrices, _token.IsTaken(i) & (value < CollateralToken.Dust), i);
    }

    /// <summary>Offers the seized tokens to the venue.</summary>
    internal void Send(in Tick tick, Mask isOpen, int i)
    {
        var sales = _token.Sales;
        var wanted = Vec.Where(isOpen, GetUnordered(i));
        CollateralOrderPrice[i] = accounts.MarketPrices.Collateral;
        if ((wanted > 0).None)
        {
            sales.Send(i, 0);
            return;
        }

        var share = _token.Claim.GetShare(i);
        var whole = sales.DepthWithinTick(tick, i, CollateralOrderPrice[i] * (1 - p.CollateralMaxSlippage));
        var depth = new TickDepth(whole.First * share, whole.Later * share);
        var sent = sales.Send(i, Vec.Where(wanted > 0, Vec.Min(wanted, depth.Total - sales.Due(i))));
        sales.SetLimit(tick, i, sent, depth);
    }

    /// <summary>Turns the negative equity of attackers into bad debt on some paths.</summary>
    internal void RealiseAttackLoss(FactorPrices prices, Mask where, int i)
    {
        var deficit = Vec.Where(where, Vec.Max(-pledges.GetEquity(prices.Collateral, i), 0));
        pledges.AttackerBalance[i] += deficit;
        losses.Allocate(deficit, prices, i);
    }

    private Vec GetUnordered(int i) => Vec.Max(_token.Sum(_token.Seized, i) - _token.Sales.Open[i], 0);

    private void Credit(int holder, Vec proceeds, Vec slippage, int i)
    {
        if (holder == _token.Attackers)
        {
            pledges.AttackerBalance[i] += proceeds;
            return;
        }

        // A trader loses no more than its equity. The rest of the slippage becomes bad debt.
        accounts.CohortBalance[holder, i] += proceeds;
        var equityBefore = accounts.Evaluate(holder, accounts.MarketPrices, i).Equity + slippage;
        accounts.ForcedClosures.Record(proceeds, Vec.Min(slippage, equityBefore), isHealthyAtMarket: false, i);
    }
}
