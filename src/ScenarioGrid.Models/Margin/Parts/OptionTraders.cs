using System.Runtime.CompilerServices;
using ScenarioGrid.Kernel.Options;
using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Parts.Options;

namespace ScenarioGrid.Models.Margin.Parts;

/// <summary>Parameters of <see cref="OptionTraders"/>.</summary>
public sealed record OptionTraderParameters : PartParameters
{
    /// <summary>Notional value of all long positions.</summary>
    [Bounds(1e3, 1e12)] public Quantity<Usd> OpenInterest { get; init; } = new(400e6);

    /// <summary>Share of the open interest that is in options.</summary>
    [Bounds(0.01, 0.99)] public Quantity<Fraction> OptionShare { get; init; } = new(0.6);

    /// <summary>Number of accounts per kind of trader, each with a different collateral buffer.</summary>
    [NumericalSetting]
    [Bounds(1, 16, IsInteger = true)] public Quantity<Count> Levels { get; init; } = new(4);

    /// <summary>
    /// Collateral of the median account in excess of its initial margin, as a share of that margin (assumed, not
    /// calibrated).
    /// </summary>
    [Bounds(0, 100)] public Quantity<Fraction> Buffer { get; init; } = new(0.3);

    /// <summary>Standard deviation of the logarithm of the collateral buffers (assumed, not calibrated).</summary>
    [Bounds(0, 5)] public Quantity<Number> BufferSpread { get; init; } = new(1);
}

/// <summary>
/// Positions of the traders on an options exchange: delta-hedging market makers, put buyers, call buyers, put spread
/// sellers, covered call writers, and long and short perpetual traders.
/// </summary>
/// <remarks>
/// <code>
/// options         40 % puts, 30 % calls, 15 % put spreads, 15 % covered calls, mostly short-dated, near the money
/// market makers   take the other side of all option positions
/// </code>
/// <para>
/// The mix is assumed, not calibrated. Sizes are initial dollar notionals per account. With a file, each of its
/// accounts is a kind of trader, and none hedges.
/// </para>
/// </remarks>
public sealed class OptionTraders
{
    /// <summary>Number of kinds of trader without the separate accounts of isolated margin.</summary>
    public const int Owners = 7;

    private const int CoveredCallWriter = 4;

    private static readonly ConditionalWeakTable<OptionDesk, OptionTraders> Cache = [];

    private readonly double[] _sizes;
    private readonly bool[] _hasPortfolioMargin;

    /// <summary>
    /// Creates the traders' positions in the listed options. With isolated margin, a trader's options and perpetuals
    /// are held in separate accounts.
    /// </summary>
    public OptionTraders(OptionBookParameters listed, OptionTraderParameters p, bool isIsolated)
    {
        var book = new OptionBook(listed);
        double[] Allocate(double share, Func<int, double> weight)
        {
            double[] weights = [.. Enumerable.Range(0, book.Contracts)
                .Select(c => weight(c) * LaneMath.Pow(2, -book.ExpiryOf(c)))];
            var sum = Math.Max(weights.Sum(Math.Abs), 1e-9);
            return [.. weights.Select(x => x * share / sum)];
        }

        double NearMoneyWeight(int c, double sign) =>
            book.CallPutSign(c) == sign ? LaneMath.Exp(-0.4 * Math.Abs(book.StrikeOffset(c))) : 0;

        // A put spread is short the puts near the money and long the next two strikes below them.
        double PutSpreadWeight(int c) => book.StrikeOffset(c) switch
        {
            _ when book.CallPutSign(c) > 0 => 0,
            > -2 => -1,
            > -4 => 1,
            _ => 0,
        };

        var puts = Allocate(share: 0.4, c => NearMoneyWeight(c, sign: -1));
        var calls = Allocate(share: 0.3, c => NearMoneyWeight(c, sign: 1));
        var coveredCalls = Allocate(share: -0.15, c => NearMoneyWeight(c, sign: 1));
        var spreads = Allocate(share: 0.15, PutSpreadWeight);
        double[] makers = [.. puts.Select((put, c) => -put - calls[c] - coveredCalls[c] - spreads[c])];

        // Market makers come first, and kinds without options last. The makers hold the net of all other positions.
        double[][] shares = [makers, puts, calls, spreads, coveredCalls];
        var totalLongShare = shares.Sum(held => held.Sum(share => Math.Max(share, 0)));
        var optionSize = p.OpenInterest * p.OptionShare / totalLongShare / p.Levels;
        Holding[] ToHoldings(double[] held) =>
            [.. held.Select((share, c) => new Holding(c, share * optionSize)).Where(holding => holding.Size != 0)];
        var perpSize = p.OpenInterest * (1 - p.OptionShare) / p.Levels;
        var callCover = 0.15 * optionSize;

        // The five kinds with options are followed by long and short perpetual traders. Isolated margin adds separate
        // accounts for the market makers' hedge and for the long position that covers the written calls.
        Perpetuals = isIsolated
            ? [0, 0, 0, 0, 0, perpSize, -perpSize, 0, callCover]
            : [0, 0, 0, 0, callCover, perpSize, -perpSize];
        Hedger = isIsolated ? Perpetuals.Length - 2 : 0;
        Options = [.. Perpetuals.Select((_, kind) => kind < shares.Length ? ToHoldings(shares[kind]) : [])];
        _hasPortfolioMargin = [.. Perpetuals.Select((_, kind) => kind < shares.Length)];
        _sizes =
            [.. Perpetuals.Zip(Options, (perpetual, held) => Math.Abs(perpetual) + held.Sum(h => Math.Abs(h.Size)))];
    }

    private OptionTraders(OptionDesk file)
    {
        var chain = ListedChain.Get(file);
        Options = [.. file.Accounts.Select(account => chain.GetHoldings(account.Holdings, factor: chain.Spot))];
        Perpetuals = [.. file.Accounts.Select(account => account.Holdings.Perpetuals * chain.Spot)];
        DatedFutures = [.. file.Accounts.SelectMany(ListDatedFutures)];
        Hedger = -1;
        _hasPortfolioMargin = [.. file.Accounts.Select(account => account.HasPortfolioMargin)];
        _sizes = [.. file.Accounts.Select(account => account.Holdings.Notional)];
    }

    /// <summary>Option positions of each kind of trader.</summary>
    public Holding[][] Options { get; }

    /// <summary>Perpetual position of each kind of trader, excluding the market makers' hedge.</summary>
    public double[] Perpetuals { get; }

    /// <summary>The parts of <see cref="Perpetuals"/> that expire.</summary>
    public DatedFuture[] DatedFutures { get; } = [];

    /// <summary>Index of the kind of trader whose accounts hold the market makers' hedge, or -1.</summary>
    public int Hedger { get; }

    /// <summary>Number of kinds of trader.</summary>
    public int Kinds => Perpetuals.Length;

    /// <summary>Returns the accounts of a file as traders.</summary>
    public static OptionTraders Get(OptionDesk file) => Cache.GetValue(file, desk => new OptionTraders(desk));

    /// <summary>Returns true if a kind of trader uses the scenarios of a margin model that has any.</summary>
    public bool HasPortfolioMargin(int kind) => _hasPortfolioMargin[kind];

    /// <summary>Returns the kind of trader, below <see cref="Owners"/>, that owns the accounts of a kind.</summary>
    public int GetOwner(int kind) => kind switch
    {
        < Owners => kind,
        _ when kind == Hedger => 0,
        _ => CoveredCallWriter,
    };

    /// <summary>Returns the initial notional value of an account.</summary>
    public double Size(int kind) => _sizes[kind];

    private static IEnumerable<DatedFuture> ListDatedFutures(OptionAccount account, int kind) =>
        from future in account.Holdings.Futures
        where future.Years is not null
        select new DatedFuture(
            kind, future.Size * account.Holdings.Spot, future.Years.GetValueOrDefault() * Tick.SecondsPerYear);

    /// <summary>Returns the position-weighted sum of a per-contract quantity over some holdings.</summary>
    public static Vec Sum(ReadOnlySpan<Holding> held, Lane perContract, int i)
    {
        var sum = Vec.Zero;
        foreach (var (contract, size) in held)
        {
            sum += size * perContract[contract, i];
        }

        return sum;
    }

    /// <summary>A kind of trader's position in a future, with the seconds until it expires.</summary>
    public readonly record struct DatedFuture(int Kind, double Size, double Seconds);
}
