using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Parts.Options;

namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>Allocation of the losses that the insurance fund cannot cover.</summary>
public enum ShortfallRule
{
    /// <summary>All accounts pay in proportion to their equity.</summary>
    Socialised,

    /// <summary>Profitable perpetual positions pay first and are closed. Any remainder is socialised.</summary>
    Deleveraged,
}

/// <summary>Parameters of <see cref="OptionAccounts"/>.</summary>
public sealed record OptionAccountParameters : PartParameters
{
    /// <summary>Initial value of the insurance fund.</summary>
    [RiskTerm(Looser.Lower)]
    [Bounds(0, 1e12)] public Quantity<Usd> InitialInsuranceFund { get; init; } = new(0);

    /// <summary>
    /// Share of traders' collateral and of the insurance fund that is held in the underlying token and moves with its
    /// price. With a file of accounts, it applies only to the fund.
    /// </summary>
    [Bounds(0, 1)] public Quantity<Fraction> TokenCollateral { get; init; } = new(0);

    /// <summary>Allocation of the losses that the insurance fund cannot cover.</summary>
    public ShortfallRule Shortfall { get; init; }
}

/// <summary>
/// Accounts of option and perpetual traders at an exchange, and the allocation of bankrupt accounts' losses.
/// </summary>
/// <remarks>
/// <para>
/// Traders of the same kind hold the same positions and differ only in their collateral. P is the oracle price, and
/// share is the part of an account that has not been liquidated:
/// </para>
/// <code>
/// equity = balance + share * (mark value of the options + perpetuals * P + token collateral * P)
/// </code>
/// <para>
/// A loss is paid by the insurance fund's tokens, then by its cash, then pro rata by all accounts. With
/// auto-deleveraging, profitable perpetuals pay from their gains before the other accounts do, and are closed to match
/// the share of the bankrupt positions that the fund cannot pay for. That share needs no liquidator, so it costs
/// neither a discount nor a hedge.
/// </para>
/// <para>
/// The exchange settles, computes margin and allocates losses at P and the published volatilities. Traders hedge and
/// bid at the market price and the present volatilities, which the measures and the socialised loss of the last tick
/// also use.
/// </para>
/// </remarks>
public sealed class OptionAccounts(OptionAccountParameters p, OptionTraders traders, int accountsPerKind) : Part
{
    /// <summary>The weights by which the accounts share a loss.</summary>
    private readonly Vec[] _weights = new Vec[traders.Kinds * accountsPerKind];

    /// <summary>Loss waterfall: the insurance fund's tokens pay first, then its cash.</summary>
    [PaidFrom("insuranceFund", "adlLoss", "socialisedLoss", Port = nameof(Waterfall.InsuranceDraw))]
    public Waterfall Waterfall { get; } = new();

    public Valuation Valuation { get; } = new("surface/market.price");

    public FreeCredit FreeCredit { get; } = new("oracle");

    /// <summary>The claim on an insurer for the bad debt that the own fund does not pay.</summary>
    public InsuranceCover InsuranceCover { get; } = new();

    /// <summary>Price at which the exchange values accounts.</summary>
    public Lane<UsdPerToken> OraclePrice { get; } = Lane.Input<UsdPerToken>("oracle.price");

    /// <summary>
    /// Tokens per dollar at the initial price. It converts position sizes from initial dollars to tokens.
    /// </summary>
    public Lane<Token> TokensPerInitialDollar { get; } = Lane.State<Token>();

    /// <summary>Cash balance of each account.</summary>
    [Balance("usd")] public Lane<Usd> Balance { get; } = Lane.State<Usd>(0, traders.Kinds * accountsPerKind);

    /// <summary>Initial token collateral of each account.</summary>
    public Lane<Token> Tokens { get; } = Lane.State<Token>(0, traders.Kinds * accountsPerKind);

    /// <summary>Share of its initial positions and tokens that each account still holds.</summary>
    public Lane<Fraction> Share { get; } = Lane.State<Fraction>(1, traders.Kinds * accountsPerKind);

    /// <summary>
    /// Cash balance of the external counterparties, which take the other side of perpetuals and take over liquidated
    /// accounts.
    /// </summary>
    [Balance("usd")] public Lane<Usd> CounterpartyBalance { get; } = Lane.State<Usd>();

    /// <summary>Tokens of the insurance fund.</summary>
    public Lane<Token> FundTokens { get; } = Lane.State<Token>();

    /// <summary>
    /// Perpetual position of an unliquidated account of each kind of trader, including the market makers' hedge.
    /// </summary>
    public Lane<Number> Perpetuals { get; } = Lane.State<Number>(0, traders.Kinds);

    /// <summary>
    /// Value of the options of each kind of trader at the oracle price, before scaling by
    /// <see cref="TokensPerInitialDollar"/>.
    /// </summary>
    public Lane<Number> OptionValue { get; } = Lane.State<Number>(0, traders.Kinds);

    /// <summary>Value of the options of each kind of trader at the market price.</summary>
    public Lane<Number> OptionMarketValue { get; } = Lane.State<Number>(0, traders.Kinds);

    /// <summary>Delta of the options of each kind of trader at the market price, in tokens.</summary>
    public Lane<Number> OptionDelta { get; } = Lane.State<Number>(0, traders.Kinds);

    /// <summary>Value of the insurance fund's cash and tokens.</summary>
    [CreditLoss] [PaidFrom("insuranceFund", "adlLoss", "socialisedLoss")]
    [Reserve] [Bounds(0)] public Lane<Usd> InsuranceFund { get; } = Lane.Output<Usd>(0, Aggregation.Min);

    /// <summary>Bad debt deducted pro rata from all accounts with positive equity.</summary>
    [BorneBy("solvent traders", "badDebt", "peakBadDebt", "linked.unpaid")]
    [Peak(nameof(PeakSocialisedLoss))] [CreditLoss]
    [Loss(CountsAsLoss = false)] [Bounds(0)]
    public Lane<Usd> SocialisedLoss { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Upper estimate of socialisedLoss had bad debt stayed at its peak. It is set in the last tick.</summary>
    public Lane<Usd> PeakSocialisedLoss { get; } = Lane.Output<Usd>();

    /// <summary>Bad debt deducted from the gains of profitable perpetual positions.</summary>
    [CreditLoss]
    [BorneBy("deleveraged traders", "badDebt", "peakBadDebt", "adlNotional", "linked.unpaid")]
    [Peak(nameof(PeakAdlLoss))]
    [Loss(CountsAsLoss = false)] [DisplayName("loss by deleveraging")]
    [Bounds(0)] public Lane<Usd> AdlLoss { get; } = Lane.Output<Usd>(0, Aggregation.Final);

    /// <summary>Upper estimate of adlLoss had bad debt stayed at its peak. It is set in the last tick.</summary>
    public Lane<Usd> PeakAdlLoss { get; } = Lane.Output<Usd>();

    /// <summary>Value of the profitable perpetual positions closed by auto-deleveraging.</summary>
    [Loss(CountsAsLoss = false)] [DisplayName("positions deleveraged")] [CreditLoss]
    [Bounds(0)] public Lane<Usd> AdlNotional { get; } = Lane.Output<Usd>(0, Aggregation.Total);

    /// <summary>Opens all positions. The accounts are not funded yet.</summary>
    public void Start(int i, OptionBook book)
    {
        TokensPerInitialDollar[i] = 1 / OraclePrice[i];
        FundTokens[i] = p.TokenCollateral * p.InitialInsuranceFund * TokensPerInitialDollar[i];
        Waterfall.Fund[i] = (1 - p.TokenCollateral) * p.InitialInsuranceFund;
        CounterpartyBalance[i] = 0;
        if (FreeCredit.Scope is not null)
        {
            FreeCredit.Start(oracle: 0, MarketPrice(i), i);
        }

        InsuranceFund[i] = p.InitialInsuranceFund;
        Revalue(i, book);
        for (var k = 0; k < traders.Kinds; k++)
        {
            Perpetuals[k, i] = traders.Perpetuals[k] - (k == traders.Hedger ? OptionDelta[0, i] : 0);
        }
    }

    /// <summary>
    /// Funds an account so that its equity, including the value of its positions, equals the given collateral.
    /// </summary>
    public void Open(int i, int account, Vec collateral)
    {
        Tokens[account, i] = p.TokenCollateral * collateral * TokensPerInitialDollar[i];
        Balance[account, i] = (1 - p.TokenCollateral) * collateral - PositionValue(i, account / accountsPerKind);
        Share[account, i] = 1;
    }

    /// <summary>Funds an account of a file, whose equity includes a number of tokens.</summary>
    public void Open(int i, int account, double equity, double tokens)
    {
        Tokens[account, i] = tokens;
        Balance[account, i] = equity - tokens * OraclePrice[i] - PositionValue(i, account / accountsPerKind);
        Share[account, i] = 1;
    }

    /// <summary>Marks all contracts. Expired ones are settled, and any new ones get the same holders.</summary>
    public void Mark(int i, OptionBook book)
    {
        for (var e = 0; e < book.Expiries; e++)
        {
            if (book.Ends(e))
            {
                book.Settle(i, e, OraclePrice[i], Volatilities.Published);
                TransferOptionValue(i, book, e, sign: 1);
                book.List(i, e, OraclePrice[i]);
                book.Value(i, e, OraclePrice[i], Volatilities.Published);
                TransferOptionValue(i, book, e, sign: -1);
            }
        }

        Revalue(i, book);
    }

    /// <summary>Settles at the oracle price the dated futures that expire in a tick.</summary>
    public void SettleFutures(in Tick tick, int i)
    {
        foreach (var (kind, size, seconds) in traders.DatedFutures)
        {
            if (seconds <= tick.End && (tick.IsFirst || seconds > tick.Start))
            {
                // Only a file has dated futures, and each of its accounts is a kind of its own.
                var paid = Share[kind, i] * size * TokensPerInitialDollar[i] * OraclePrice[i];
                Perpetuals[kind, i] -= size;
                Balance[kind, i] += paid;
                CounterpartyBalance[i] -= paid;
            }
        }
    }

    /// <summary>Publishes the current value of the insurance fund.</summary>
    public void PublishFund(int i) => InsuranceFund[i] = Waterfall.Fund[i] + FundTokens[i] * MarketPrice(i);

    /// <summary>Returns the market price of the underlying.</summary>
    public Vec MarketPrice(int i) => Valuation.MarketPrice(OraclePrice[i], i);

    /// <summary>Returns the equity of an account at the market price.</summary>
    public Vec MarketEquity(int i, int account)
    {
        var kind = account / accountsPerKind;
        var price = MarketPrice(i);
        var positions = TokensPerInitialDollar[i] * (OptionMarketValue[kind, i] + Perpetuals[kind, i] * price);
        return Balance[account, i] + Share[account, i] * (positions + Tokens[account, i] * price);
    }

    /// <summary>Returns the equity of an account at the oracle price.</summary>
    public Vec Equity(int i, int account)
    {
        var holdings = PositionValue(i, account / accountsPerKind) + Tokens[account, i] * OraclePrice[i];
        return Balance[account, i] + Share[account, i] * holdings;
    }

    /// <summary>Returns the delta of an account in tokens.</summary>
    public Vec Delta(int i, int account)
    {
        var kind = account / accountsPerKind;
        var positionDelta = TokensPerInitialDollar[i] * (OptionDelta[kind, i] + Perpetuals[kind, i]);
        return Share[account, i] * (positionDelta + Tokens[account, i]);
    }

    /// <summary>Updates the peak bad debt with the deficits of the accounts at market prices.</summary>
    public void RecordPeak(int i)
    {
        var openLoss = Vec.Zero;
        for (var account = 0; account < Balance.Rows; account++)
        {
            openLoss += Vec.Max(-MarketEquity(i, account), 0);
        }

        Waterfall.RecordPeak(openLoss, i);
    }

    /// <summary>Adds to the peak bad debt the gains at a wrong price that accounts could withdraw.</summary>
    /// <param name="tick">The tick.</param>
    /// <param name="isOpen">The paths on which the exchange operates.</param>
    /// <param name="margins">The margin that each account must keep at its full size.</param>
    /// <param name="i">Index of the vector of paths.</param>
    public void CountFalseGains(in Tick tick, Mask isOpen, Lane<Usd> margins, int i)
    {
        var gap = PriceGap.Observe(FreeCredit, tick, OraclePrice[i], MarketPrice(i), i);
        var isWrong = isOpen & gap.IsFalse;
        var gains = Vec.Zero;
        var cash = InsuranceFund[i];
        var loss = Waterfall.BadDebt[i];
        for (var account = 0; account < Balance.Rows && isWrong.Any; account++)
        {
            // Only the share of the error that has lasted counts.
            var equity = MarketEquity(i, account);
            var error = (Equity(i, account) - equity) * (gap.Lasting / gap.Present);
            var excess = Vec.Min(equity, 0) + error - Share[account, i] * margins[account, i];
            gains += Vec.Where(isWrong, Vec.Max(excess, 0));
            cash += Vec.Max(equity, 0);
            loss += Vec.Where(isWrong, Vec.Max(-equity, 0));
        }

        var peak = gap.Count(FreeCredit, tick, Vec.Min(gains, cash), loss, i);
        FreeCredit.Raise(Waterfall.PeakBadDebt, peak, i);
    }

    /// <summary>Publishes what each party would have lost if no recovery had erased any bad debt.</summary>
    public void PublishPeaks(int i)
    {
        var tradersLoss = Waterfall.PublishPeakDraw(InsuranceFund[i], i);
        InsuranceCover.ErasedShortfall[i] = tradersLoss;
        PeakAdlLoss[i] = AdlLoss[i] + tradersLoss;
        PeakSocialisedLoss[i] = SocialisedLoss[i] + tradersLoss;
    }

    /// <summary>
    /// Allocates the loss from takeovers. The fund's tokens and cash pay first, then profitable perpetuals if
    /// deleveraging applies, then all accounts.
    /// </summary>
    /// <returns>The tokens that liquidators need not sell, because deleveraging has offset them.</returns>
    public Vec AllocateLoss(int i, in TakeoverLoss takeovers, bool isLastTick)
    {
        var loss = takeovers.Amount;
        Waterfall.BadDebt[i] += loss;
        var fundTokenValue = FundTokens[i] * MarketPrice(i);
        var remaining = fundTokenValue;
        Vec offsetTokens = 0;
        Waterfall.AllocateLoss(ref loss, ref remaining, dollarsPerUnit: 1, i);
        CounterpartyBalance[i] -= fundTokenValue - remaining;
        FundTokens[i] = Vec.Max(FundTokens[i] - (fundTokenValue - remaining) / MarketPrice(i), 0);
        if (p.Shortfall is ShortfallRule.Deleveraged && (loss > 0).Any)
        {
            offsetTokens = Deleverage(i, takeovers, ref loss);
        }

        var equities = _weights;
        for (var a = 0; a < equities.Length; a++)
        {
            equities[a] = Vec.Max(isLastTick ? MarketEquity(i, a) : Equity(i, a), 0);
        }

        SocialisedLoss[i] += Collect(i, equities, ref loss);
        CounterpartyBalance[i] -= loss;
        return offsetTokens;
    }

    /// <summary>
    /// Deducts a loss from the gains of the perpetuals that are profitable since the start, and closes the same share
    /// of each.
    /// </summary>
    private Vec Deleverage(int i, in TakeoverLoss takeovers, ref Vec loss)
    {
        var gains = _weights;
        var priceReturn = OraclePrice[i] * TokensPerInitialDollar[i] - 1;
        var profitableSize = Vec.Zero;
        for (var a = 0; a < gains.Length; a++)
        {
            var held = Share[a, i] * Perpetuals[a / accountsPerKind, i];
            gains[a] = Vec.Max(Vec.Min(held * priceReturn, Equity(i, a)), 0);
            profitableSize += Vec.Where(held * priceReturn > 0, held);
        }

        var profitableValue = Vec.Abs(profitableSize) * TokensPerInitialDollar[i] * MarketPrice(i);
        var closedValue = Vec.Where(loss > 0, Vec.Min(loss / takeovers.Amount * takeovers.Notional, profitableValue));
        var share = Vec.Where(closedValue > 0, closedValue / profitableValue);
        var matchedShare = Vec.Where(closedValue > 0, closedValue / takeovers.Notional);
        var savedCharges = Waterfall.Pay(ref loss, matchedShare * takeovers.Charges);
        Waterfall.BadDebt[i] -= savedCharges;
        CounterpartyBalance[i] -= savedCharges;
        AdlLoss[i] += Collect(i, gains, ref loss);
        for (var a = 0; a < gains.Length; a++)
        {
            var held = Share[a, i] * Perpetuals[a / accountsPerKind, i];
            var paid = Vec.Where(held * priceReturn > 0, share * held) * TokensPerInitialDollar[i] * OraclePrice[i];
            Balance[a, i] += paid;
            CounterpartyBalance[i] -= paid;
        }

        for (var k = 0; k < traders.Kinds; k++)
        {
            Perpetuals[k, i] *= 1 - Vec.Where(Perpetuals[k, i] * priceReturn > 0, share);
        }

        AdlNotional[i] += closedValue;
        return -share * profitableSize * TokensPerInitialDollar[i];
    }

    /// <summary>
    /// Deducts a loss from the accounts pro rata, up to each account's weight, and returns the amount collected.
    /// </summary>
    private Vec Collect(int i, ReadOnlySpan<Vec> weights, ref Vec loss)
    {
        var total = VecReduce.Sum(weights);
        var paid = Waterfall.Pay(ref loss, total);
        var share = Vec.Where(paid > 0, paid / total);
        for (var a = 0; a < weights.Length; a++)
        {
            Balance[a, i] -= share * weights[a];
        }

        return paid;
    }

    /// <summary>Returns the value of the positions of an unliquidated account.</summary>
    private Vec PositionValue(int i, int kind) =>
        TokensPerInitialDollar[i] * (OptionValue[kind, i] + Perpetuals[kind, i] * OraclePrice[i]);

    /// <summary>
    /// Credits (sign 1) or debits (sign -1) each account with the mark value of its options of one expiry.
    /// </summary>
    private void TransferOptionValue(int i, OptionBook book, int expiry, double sign)
    {
        for (var a = 0; a < Balance.Rows; a++)
        {
            ReadOnlySpan<Holding> held = traders.Options[a / accountsPerKind];
            Holding.TakeBelow(ref held, book.First(expiry));
            var optionValue = OptionTraders.Sum(Holding.TakeBelow(ref held, book.First(expiry + 1)), book.Mark, i);
            var paid = sign * Share[a, i] * TokensPerInitialDollar[i] * optionValue;
            Balance[a, i] += paid;
            CounterpartyBalance[i] -= paid;
        }
    }

    /// <summary>
    /// Values the options of every kind of trader at the market price and at the oracle price. The book is left marked
    /// at the oracle price.
    /// </summary>
    private void Revalue(int i, OptionBook book)
    {
        book.ValueAll(i, MarketPrice(i));
        for (var k = 0; k < traders.Options.Length; k++)
        {
            OptionMarketValue[k, i] = OptionTraders.Sum(traders.Options[k], book.Mark, i);
            OptionDelta[k, i] = OptionTraders.Sum(traders.Options[k], book.Delta, i);
        }

        book.ValueAll(i, OraclePrice[i], Volatilities.Published);
        for (var k = 0; k < traders.Options.Length; k++)
        {
            OptionValue[k, i] = OptionTraders.Sum(traders.Options[k], book.Mark, i);
        }
    }
}
