using ScenarioGrid.Models.Formulas.Routing;
using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Parts.Options;

/// <summary>Who pays what the insurance fund cannot.</summary>
public enum ShortfallRule
{
    /// <summary>All who have money at the exchange.</summary>
    Socialised,

    /// <summary>Who wins with perpetuals, and loses them; what is left falls on all.</summary>
    Deleveraged,
}

/// <summary>Parameters of <see cref="OptionAccounts"/>.</summary>
public sealed record OptionAccountParameters : PartParameters
{
    /// <summary>Money of the insurance fund at the start.</summary>
    [Bounds(0, 1e12)] public Quantity<Usd> InsuranceStart { get; init; } = new(5e6);

    /// <summary>Share of collateral and fund that is held in the underlying and falls with it.</summary>
    [Bounds(0, 1)] public Quantity<Fraction> TokenCollateral { get; init; } = new(0);

    /// <summary>Who pays what the fund cannot.</summary>
    public ShortfallRule Shortfall { get; init; }
}

/// <summary>What traders of options and perpetuals have at an exchange, and who bears what some of them cannot
/// pay.</summary>
/// <remarks>
/// <para>Traders of a kind hold the same things and differ in the money they have. P is the price of the oracle, share
/// what liquidators have left of an account:</para>
/// <code>
/// equity        balance + share (sum_c o_c mark_c + q P + collateral held in tokens P)
/// a loss        is paid by the tokens of the fund, its money, and then by all, or by winners, by what they have
/// deleveraging  winners pay from what perpetuals have won them; as many of these are closed as were taken over
/// </code>
/// <para>The exchange settles, margins and shares losses at P. Traders hedge and bid by the values at the market price,
/// and the measures use those.</para>
/// </remarks>
public sealed class OptionAccounts(OptionAccountParameters p, OptionTraders traders, int levels) : Part
{
    /// <summary>Who bears losses: the tokens of the fund, then its money.</summary>
    public Waterfall Waterfall { get; } = new();

    public Valuation Valuation { get; } = new("surface/market.price");

    /// <summary>Price at which the exchange values accounts.</summary>
    public Lane<UsdPerToken> OraclePrice { get; } = Lane.Input<UsdPerToken>("oracle.price");

    /// <summary>Tokens for a dollar at the start: turns the table of positions into tokens.</summary>
    public Lane<Token> Unit { get; } = Lane.State<Token>();

    /// <summary>Money of each account.</summary>
    [Holds("usd")] public Lane<Usd> Balance { get; } = Lane.State<Usd>(0, traders.Kinds * levels);

    /// <summary>Tokens that each account had as collateral at the start.</summary>
    public Lane<Token> Tokens { get; } = Lane.State<Token>(0, traders.Kinds * levels);

    /// <summary>Share of the start that each account still has of positions and tokens.</summary>
    public Lane<Fraction> Share { get; } = Lane.State<Fraction>(1, traders.Kinds * levels);

    /// <summary>Money of those who are on the other side of perpetuals and take accounts over.</summary>
    [Holds("usd")] public Lane<Usd> Outside { get; } = Lane.State<Usd>();

    /// <summary>Tokens of the insurance fund.</summary>
    public Lane<Token> FundTokens { get; } = Lane.State<Token>();

    /// <summary>Perpetuals of a whole account of each kind of trader, those that hedge makers among them.</summary>
    public Lane<Number> Perpetuals { get; } = Lane.State<Number>(0, traders.Kinds);

    /// <summary>Value of its options, per dollar of <see cref="Unit"/>.</summary>
    public Lane<Number> OptionValue { get; } = Lane.State<Number>(0, traders.Kinds);

    /// <summary>The same value at the market price.</summary>
    public Lane<Number> OptionMarketValue { get; } = Lane.State<Number>(0, traders.Kinds);

    /// <summary>Delta of its options at the market price, in tokens.</summary>
    public Lane<Number> OptionDelta { get; } = Lane.State<Number>(0, traders.Kinds);

    /// <summary>Money and tokens of the insurance fund.</summary>
    [Reserve] [Bounds(0)] public Lane<Usd> InsuranceFund { get; } = Lane.Output<Usd>(0, Over.Min);

    /// <summary>The part of the bad debt that was taken from all who have money at the exchange.</summary>
    [Harm(IsLost = false)] [Bounds(0)] public Lane<Usd> SocialisedLoss { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>The part of it that was taken from what perpetuals had won.</summary>
    [Harm(IsLost = false)] [Called("loss by deleveraging")]
    [Bounds(0)] public Lane<Usd> AdlLoss { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Value of the perpetuals of winners that were closed.</summary>
    [Harm(IsLost = false)] [Called("positions deleveraged")]
    [Bounds(0)] public Lane<Usd> AdlNotional { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Opens all positions; nobody has money yet.</summary>
    public void Start(int i, OptionBook book)
    {
        Unit[i] = 1 / OraclePrice[i];
        FundTokens[i] = p.TokenCollateral * p.InsuranceStart * Unit[i];
        Waterfall.Fund[i] = (1 - p.TokenCollateral) * p.InsuranceStart;
        Outside[i] = 0;
        InsuranceFund[i] = p.InsuranceStart;
        Revalue(i, book);
        for (var k = 0; k < traders.Kinds; k++)
        {
            Perpetuals[k, i] = traders.Perpetuals[k] - (k == traders.Hedger ? OptionDelta[0, i] : 0);
        }
    }

    /// <summary>Puts collateral in: with what the positions are worth, it is the equity of the account.</summary>
    public void Open(int i, int account, Vec collateral)
    {
        Tokens[account, i] = p.TokenCollateral * collateral * Unit[i];
        Balance[account, i] = (1 - p.TokenCollateral) * collateral - Positions(i, account / levels);
        Share[account, i] = 1;
    }

    /// <summary>Values all contracts; what ends is paid out and listed anew for the same owners.</summary>
    public void Mark(int i, OptionBook book)
    {
        for (var e = 0; e < book.Expiries; e++)
        {
            if (book.Ends(e))
            {
                book.Settle(i, e, OraclePrice[i]);
                Pay(i, book, e, 1);
                book.List(i, e, OraclePrice[i]);
                book.Value(i, e, OraclePrice[i]);
                Pay(i, book, e, -1);
            }
        }

        Revalue(i, book);
        AdlNotional[i] = 0;
    }

    /// <summary>What the fund is worth now.</summary>
    public void Report(int i) => InsuranceFund[i] = Waterfall.Fund[i] + FundTokens[i] * MarketPrice(i);

    /// <summary>Returns the market price of the underlying.</summary>
    public Vec MarketPrice(int i) => Valuation.MarketPrice(OraclePrice[i], i);

    /// <summary>Returns the equity of an account at the market price.</summary>
    public Vec MarketEquity(int i, int account)
    {
        var kind = account / levels;
        var price = MarketPrice(i);
        var positions = Unit[i] * (OptionMarketValue[kind, i] + Perpetuals[kind, i] * price);
        return Balance[account, i] + Share[account, i] * (positions + Tokens[account, i] * price);
    }

    /// <summary>What an account would have if all were closed at the marks.</summary>
    public Vec Equity(int i, int account) => Balance[account, i]
        + Share[account, i] * (Positions(i, account / levels) + Tokens[account, i] * OraclePrice[i]);

    /// <summary>Tokens that move as an account does.</summary>
    public Vec Delta(int i, int account) => Share[account, i]
        * (Unit[i] * (OptionDelta[account / levels, i] + Perpetuals[account / levels, i]) + Tokens[account, i]);

    /// <summary>Passes on the loss of positions of some value taken: tokens and money of the fund, winners,
    /// everybody.</summary>
    /// <returns>Tokens that liquidators need not sell, since winners have taken them.</returns>
    public Vec Bear(int i, Vec loss, Vec taken)
    {
        Waterfall.BadDebt[i] += loss;
        Vec tokens = FundTokens[i] * MarketPrice(i), left = tokens, whole = loss, matched = 0;
        Waterfall.Bear(ref loss, ref left, 1, i);
        Outside[i] -= tokens - left;
        FundTokens[i] = Vec.Max(FundTokens[i] - (tokens - left) / MarketPrice(i), 0);
        if (p.Shortfall is ShortfallRule.Deleveraged && (loss > 0).Any)
        {
            matched = Deleverage(i, Vec.Where(loss > 0, loss / whole) * taken, ref loss);
        }

        Span<Vec> money = stackalloc Vec[Balance.Rows];
        for (var a = 0; a < money.Length; a++)
        {
            money[a] = Vec.Max(Equity(i, a), 0);
        }

        SocialisedLoss[i] += Collect(i, money, ref loss);
        Outside[i] -= loss;
        return matched;
    }

    /// <summary>Closes perpetuals that the move of the price since the start has made worth more, all by the same
    /// share, and takes a loss from what they have won.</summary>
    private Vec Deleverage(int i, Vec value, ref Vec loss)
    {
        Span<Vec> won = stackalloc Vec[Balance.Rows];
        var (move, open) = (OraclePrice[i] * Unit[i] - 1, Vec.Zero);
        for (var a = 0; a < won.Length; a++)
        {
            var held = Share[a, i] * Perpetuals[a / levels, i];
            won[a] = Vec.Max(Vec.Min(held * move, Equity(i, a)), 0);
            open += Vec.Where(held * move > 0, held);
        }

        AdlLoss[i] += Collect(i, won, ref loss);
        var all = Vec.Abs(open) * Unit[i] * OraclePrice[i];
        var share = Vec.Where(all > 0, Vec.Min(value / all, 1));
        for (var a = 0; a < won.Length; a++)
        {
            var held = Share[a, i] * Perpetuals[a / levels, i];
            var paid = Vec.Where(held * move > 0, share * held) * Unit[i] * OraclePrice[i];
            Balance[a, i] += paid;
            Outside[i] -= paid;
        }

        for (var k = 0; k < traders.Kinds; k++)
        {
            Perpetuals[k, i] *= 1 - Vec.Where(Perpetuals[k, i] * move > 0, share);
        }

        AdlNotional[i] += share * Vec.Abs(open) * Unit[i] * MarketPrice(i);
        return -share * open * Unit[i];
    }

    /// <summary>Takes a loss from all accounts, by what each has of something.</summary>
    private Vec Collect(int i, ReadOnlySpan<Vec> money, ref Vec loss)
    {
        var all = Among.Total(money);
        var paid = Waterfall.Pay(ref loss, all);
        var share = Vec.Where(paid > 0, paid / all);
        for (var a = 0; a < money.Length; a++)
        {
            Balance[a, i] -= share * money[a];
        }

        return paid;
    }

    /// <summary>Value of the positions of a whole account.</summary>
    private Vec Positions(int i, int kind) => Unit[i] * (OptionValue[kind, i] + Perpetuals[kind, i] * OraclePrice[i]);

    private void Pay(int i, OptionBook book, int expiry, double sign)
    {
        for (var a = 0; a < traders.Options.Length * levels; a++)
        {
            var paid = sign * Share[a, i] * Unit[i] * traders.Sum(a / levels, book, book.Mark, i, expiry, expiry + 1);
            Balance[a, i] += paid;
            Outside[i] -= paid;
        }
    }

    /// <summary>Values the options of every kind of trader at the market price and at the oracle price. The book keeps
    /// the marks at the oracle price.</summary>
    private void Revalue(int i, OptionBook book)
    {
        book.ValueAll(i, MarketPrice(i));
        for (var k = 0; k < traders.Options.Length; k++)
        {
            OptionMarketValue[k, i] = traders.Sum(k, book, book.Mark, i, 0, book.Expiries);
            OptionDelta[k, i] = traders.Sum(k, book, book.Delta, i, 0, book.Expiries);
        }

        book.ValueAll(i, OraclePrice[i]);
        for (var k = 0; k < traders.Options.Length; k++)
        {
            OptionValue[k, i] = traders.Sum(k, book, book.Mark, i, 0, book.Expiries);
        }
    }
}
