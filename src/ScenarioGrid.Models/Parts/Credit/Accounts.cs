using ScenarioGrid.Models.Formulas.Risk;
using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>Accounts behind leveraged positions, in cohorts, and how winners bear what losers cannot pay.</summary>
/// <remarks>
/// <para>A cohort has the signed size s and the quote Q; P is the mark price less the funding a long token has paid, P0
/// the entry:</para>
/// <code>
/// equity         E = Q + s P
/// profit         clip(s (P - P0), 0, E)
/// deleveraging   bankrupt positions are closed at the price at which E = 0 against winners, by rank
/// socialising    all winners lose the same share of their profit; what is left falls on who took positions over
/// </code>
/// <para>The exchange liquidates, ranks and socialises at the mark price. Losses are valued at the market price.</para>
/// </remarks>
/// <param name="cohorts">Cohorts on each side, long and short.</param>
public sealed class Accounts(int cohorts) : Part
{
    /// <summary>Who pays before winners do.</summary>
    public Waterfall Waterfall { get; } = new();

    public Valuation Valuation { get; } = new();

    public ForcedClosures ForcedClosures { get; } = new();

    /// <summary>Mark price: what positions are valued at.</summary>
    public Lane<UsdPerToken> OraclePrice { get; } = Lane.Input<UsdPerToken>("oracle.price");

    /// <summary>Signed size of each cohort: longs first, on each side the highest leverage first.</summary>
    public Lane<Token> CohortSize { get; } = Lane.State<Token>(0, 2 * cohorts);

    /// <summary>Quote of each cohort, as if funding had never been paid: margin less the entry value of longs, margin
    /// and entry value of shorts.</summary>
    [Holds("usd")] public Lane<Usd> CohortBalance { get; } = Lane.State<Usd>(0, 2 * cohorts);

    /// <summary>Tokens of each cohort that the last tick ordered to be closed.</summary>
    public Lane<Token> Ordered { get; } = Lane.State<Token>(0, 2 * cohorts);

    /// <summary>Tokens ordered before that and not filled, or not known to be.</summary>
    public Lane<Token> OrderedEarlier { get; } = Lane.State<Token>(0, 2 * cohorts);

    /// <summary>Market price at the last order of each cohort.</summary>
    public Lane<UsdPerToken> OrderMarketPrice { get; } = Lane.State<UsdPerToken>(0, 2 * cohorts);

    /// <summary>1 where a cohort met its margin at that price.</summary>
    public Lane<Fraction> OrderIsWrongful { get; } = Lane.State<Fraction>(0, 2 * cohorts);

    /// <summary>Signed size of those who took positions over in the venue.</summary>
    public Lane<Token> TakerSize { get; } = Lane.State<Token>();

    /// <summary>Their quote, as if funding had never been paid.</summary>
    [Holds("usd")] public Lane<Usd> TakerBalance { get; } = Lane.State<Usd>();

    /// <summary>Funding that a long token has paid since the start.</summary>
    public Lane<UsdPerToken> Funding { get; } = Lane.State<UsdPerToken>();

    /// <summary>Mark price at the start: the entry of all positions.</summary>
    public Lane<UsdPerToken> PriceStart { get; } = Lane.State<UsdPerToken>(1);

    /// <summary>The part of the bad debt that winners bore when deleveraged at the bankruptcy price.</summary>
    [Harm(IsLost = false)] [Called("loss by deleveraging")]
    [Bounds(0)] public Lane<Usd> AdlLoss { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>The part that was taken out of the profits of all winners.</summary>
    [Harm(IsLost = false)] [Bounds(0)] public Lane<Usd> SocialisedLoss { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>The rest: profits of those who took positions over that nobody could pay.</summary>
    [Bounds(0)] public Lane<Usd> UnpaidLoss { get; } = Lane.Output<Usd>(0, Over.Final);

    /// <summary>Value of winning positions that were deleveraged, at the market price.</summary>
    [Called("positions deleveraged")]
    [Bounds(0)] public Lane<Usd> AdlNotional { get; } = Lane.Output<Usd>(0, Over.Total);

    /// <summary>Share of long positions that liquidation and deleveraging have closed.</summary>
    [Called("share of long positions closed")]
    [Bounds(0, 1)] public Lane<Fraction> LongsClosed { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>Share of short positions that they have closed.</summary>
    [Called("share of short positions closed")]
    [Bounds(0, 1)] public Lane<Fraction> ShortsClosed { get; } = Lane.Output<Fraction>(0, Over.Final);

    /// <summary>Share of their money that traders have lost to what others could not pay.</summary>
    [Bounds(0, 1)] public Lane<Fraction> Haircut { get; } = Lane.Output<Fraction>();

    /// <summary>Smallest move of the price that makes a position liquidatable; 1 where none does.</summary>
    [Bounds(0, 1)] public Lane<Fraction> NearestLiquidation { get; } = Lane.Output<Fraction>(1, Over.Min);

    /// <summary>Opens the positions of a cohort at the mark price, of which some margin is their owners'.</summary>
    public void Open(int row, double value, double margin, int i)
    {
        var signed = row < cohorts ? value : -value;
        PriceStart[i] = OraclePrice[i];
        CohortSize[row, i] = signed / OraclePrice[i];
        CohortBalance[row, i] = margin - signed;
    }

    /// <summary>Looks at all positions: how many there are, how far from liquidation, and what is left of their
    /// money.</summary>
    public void Survey(double maintenance, double value, int i)
    {
        Vec price = OraclePrice[i], perPrice = 1 / price, closest = 1, money = 0;
        var marketPrice = MarketPrice(i);
        for (var side = 0; side < 2; side++)
        {
            var open = Vec.Zero;
            for (var row = side * cohorts; row < (side + 1) * cohorts; row++)
            {
                Vec size = CohortSize[row, i], held = Vec.Abs(size), quote = CohortBalance[row, i] - size * Funding[i];
                var trigger = PerpetualLiquidation.LiquidationPrice(size, quote, maintenance, 0);
                var isSafe = quote + size * price >= held * price * maintenance;
                var distance = Vec.Where(isSafe, Vec.Abs(trigger * perPrice - 1));
                closest = Vec.Select(held > 0, Vec.Min(distance, closest), closest);
                open += held;
                money += Vec.Max(quote + size * marketPrice, 0);
            }

            (side == 0 ? LongsClosed : ShortsClosed)[i] = Vec.Max(1 - open / (value / PriceStart[i]), 0);
        }

        NearestLiquidation[i] = closest;
        var lost = Vec.Max(Waterfall.BadDebt[i] - Waterfall.InsuranceDraw[i], 0);
        Haircut[i] = Vec.Where(lost > 0, lost / (lost + money));
    }

    /// <summary>Margin and profit of a cohort at a price less funding.</summary>
    public Vec Equity(int row, Vec price, int i) => CohortBalance[row, i] + CohortSize[row, i] * price;

    /// <summary>Mark price less funding.</summary>
    public Vec NetPrice(int i) => OraclePrice[i] - Funding[i];

    /// <summary>Returns the market price of the token.</summary>
    public Vec MarketPrice(int i) => Valuation.MarketPrice(OraclePrice[i], i);

    /// <summary>Returns the margin and profit of a cohort at the market price.</summary>
    public Vec MarketEquity(int row, int i) => Equity(row, MarketPrice(i) - Funding[i], i);

    /// <summary>Returns the paths on which any cohort is below a maintenance margin at the mark price.</summary>
    public Mask HasLiquidatable(double maintenance, int i)
    {
        var price = OraclePrice[i];
        var netPrice = NetPrice(i);
        var found = default(Mask);
        for (var row = 0; row < 2 * cohorts; row++)
        {
            found |= Equity(row, netPrice, i) < Vec.Abs(CohortSize[row, i]) * price * maintenance;
        }

        return found;
    }

    /// <summary>Stores how a cohort stands at the market price on the paths where it is ordered to close. The closure
    /// is measured against this when it is filled.</summary>
    public void NoteOrder(int row, Mask isOrdered, double maintenance, int i)
    {
        var marketPrice = MarketPrice(i);
        var isHealthy = MarketEquity(row, i) >= Vec.Abs(CohortSize[row, i]) * marketPrice * maintenance;
        OrderMarketPrice[row, i] = Vec.Select(isOrdered, marketPrice, OrderMarketPrice[row, i]);
        OrderIsWrongful[row, i] = Vec.Select(isOrdered, isHealthy.AsOne(), OrderIsWrongful[row, i]);
    }

    /// <summary>What a token is worth to who has to close a position at a venue.</summary>
    public Vec SaleValue(Orders<Token> venue, int i) => Valuation.At(venue, OraclePrice[i], i);

    /// <summary>Hands a part of a cohort's positions over to who takes them in the venue.</summary>
    public void HandOver(int row, Vec closed, Vec quote, Vec fee, int i)
    {
        var marketPrice = OrderMarketPrice[row, i];
        var equityLost = closed * (marketPrice - Funding[i]) - (quote - fee);
        ForcedClosures.Record(Vec.Abs(closed) * marketPrice, equityLost, OrderIsWrongful[row, i] > 0.5, i);
        CohortSize[row, i] -= closed;

        // The change is added, not the balance made anew: a path that closes nothing keeps every bit of it.
        CohortBalance[row, i] += quote - fee;
        TakerSize[i] += closed;
        TakerBalance[i] -= quote;
    }

    /// <summary>Passes a loss down the line: reserve, fund, winners, and who took positions over.</summary>
    public void Bear(Vec loss, ref Vec reserve, int i) => Bear(loss, NetPrice(i), ref reserve, i);

    /// <summary>Passes a loss down the line, with the winners' profits taken at a price less funding.</summary>
    private void Bear(Vec loss, Vec price, ref Vec reserve, int i)
    {
        if ((loss > 0).None)
        {
            return;
        }

        Waterfall.BadDebt[i] += loss;
        Waterfall.Bear(ref loss, ref reserve, 1, i);
        if ((loss > 0).None)
        {
            return;
        }

        var profits = Vec.Zero;
        for (var row = 0; row < 2 * cohorts; row++)
        {
            profits += Profit(row, price, i);
        }

        // All winners lose the same share of their unrealised profits.
        var paid = Waterfall.Pay(ref loss, profits);
        var haircut = Vec.Where(profits > 0, paid / profits);
        for (var row = 0; row < 2 * cohorts; row++)
        {
            CohortBalance[row, i] -= haircut * Profit(row, price, i);
        }

        SocialisedLoss[i] += paid;
        UnpaidLoss[i] += loss;
        TakerBalance[i] -= loss;
    }

    /// <summary>What open positions owe beyond their margin at a price less funding is lost as well.</summary>
    public void MarkToMarket(Vec price, ref Vec reserve, int i)
    {
        var loss = Vec.Zero;
        for (var row = 0; row < 2 * cohorts; row++)
        {
            var missing = Vec.Max(-Equity(row, price, i), 0);
            CohortBalance[row, i] += missing;
            loss += missing;
        }

        Bear(loss, price, ref reserve, i);
    }

    /// <summary>Unrealised profit of a cohort, as far as its equity covers it.</summary>
    private Vec Profit(int row, Vec price, int i) =>
        Vec.Max(Vec.Min(CohortSize[row, i] * (price - PriceStart[i]), Equity(row, price, i)), 0);

    /// <summary>Closes bankrupt positions against winners of the other side, at the mean bankruptcy price.</summary>
    public void Deleverage(int first, ReadOnlySpan<Vec> beyond, int i)
    {
        Vec amount = 0, quote = 0, loss = 0;
        foreach (var tokens in beyond)
        {
            amount += tokens;
        }

        if ((amount > 0).None)
        {
            return;
        }

        for (var k = 0; k < cohorts; k++)
        {
            var share = ShareOf(first + k, beyond[k], i);
            quote -= share * CohortBalance[first + k, i];
            loss += share * Vec.Max(-MarketEquity(first + k, i), 0);
        }

        var marketPrice = MarketPrice(i);
        var signed = first == 0 ? amount : -amount;
        var done = CloseWinners(cohorts - first, amount, Vec.Where(amount > 0, quote / signed), i);
        for (var k = 0; k < cohorts; k++)
        {
            var share = ShareOf(first + k, beyond[k], i) * done;
            var isWrongful = OrderIsWrongful[first + k, i] > 0.5;
            ForcedClosures.Record(beyond[k] * done * marketPrice, share * MarketEquity(first + k, i), isWrongful, i);
            CohortBalance[first + k, i] -= share * CohortBalance[first + k, i];
            CohortSize[first + k, i] -= share * CohortSize[first + k, i];
        }

        AdlNotional[i] += amount * done * marketPrice;
        AdlLoss[i] += loss * done;
        Waterfall.BadDebt[i] += loss * done;
    }

    /// <summary>Part of a cohort that some tokens are.</summary>
    public Vec ShareOf(int row, Vec tokens, int i) => Vec.Where(tokens > 0, tokens / Vec.Abs(CohortSize[row, i]));

    /// <summary>Closes positions of winners, the highest rank first.</summary>
    /// <returns>Share of the amount that found a winner.</returns>
    private Vec CloseWinners(int first, Vec amount, Vec price, int i)
    {
        Span<Vec> open = stackalloc Vec[cohorts], left = stackalloc Vec[cohorts], ranks = stackalloc Vec[cohorts];
        Vec entry = PriceStart[i], mark = OraclePrice[i], net = NetPrice(i);
        var gain = first == 0 ? mark / entry : entry / mark;
        for (var k = 0; k < cohorts; k++)
        {
            Vec held = Vec.Abs(CohortSize[first + k, i]), after = Equity(first + k, price, i);
            open[k] = Vec.Where((amount > 0) & (after > 0),
                Vec.Max(held - Ordered[first + k, i] - OrderedEarlier[first + k, i], 0));
            var leverage = held * mark / Vec.Max(Equity(first + k, net, i), after);
            ranks[k] = Vec.Where(open[k] > 0, PerpetualLiquidation.Rank(gain, leverage));
        }

        open.CopyTo(left);
        var unmatched = PerpetualLiquidation.Deleverage(amount, left, ranks);
        for (var k = 0; k < cohorts; k++)
        {
            var closed = first == 0 ? open[k] - left[k] : left[k] - open[k];
            CohortBalance[first + k, i] += closed * price;
            CohortSize[first + k, i] -= closed;
        }

        return Vec.Where(amount > 0, 1 - unmatched / amount);
    }
}
