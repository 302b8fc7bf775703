using ScenarioGrid.Models.Parts.Trading;
using ScenarioGrid.Models.Venues;

namespace ScenarioGrid.Models.Tests.Parts.Trading;

/// <summary>Helpers that create pool venues of any kind and give access to their parts.</summary>
internal static class VenueParts
{
    internal const double Price = 2000;

    internal static readonly ConstantProductVenue.Parameters Quiet =
        WithoutBackgroundActivity(new ConstantProductVenue.Parameters());

    public static TheoryData<string> Curves { get; } =
        ["constant-product", "weighted", "stableswap", "basket", "concentrated", "bell", "moving"];

    /// <summary>The curves that publish their depth at a fixed set of price distances (a depth ladder).</summary>
    public static TheoryData<string> Ladders { get; } = ["weighted", "stableswap", "basket", "concentrated", "bell"];

    /// <summary>Returns the pool of a venue that has a single curve.</summary>
    internal static LiquidityPool Pool(this Venue venue) =>
        (LiquidityPool)venue.GetType().GetProperty(nameof(LiquidityPool))!.GetValue(venue)!;

    /// <summary>Returns the extra measures of a pool that has a depth ladder.</summary>
    internal static PoolReport Report(this Venue venue) =>
        (PoolReport)venue.GetType().GetProperty(nameof(PoolReport))!.GetValue(venue)!;

    /// <summary>
    /// Creates a venue with the given parameters. Noise traders are disabled unless the turnover is set.
    /// </summary>
    internal static (Venue Venue, Harness Harness) Make(
        string curve, ConstantProductVenue.Parameters parameters, int paths = 8, double seconds = 12,
        double price = Price)
    {
        var hasDefaultTurnover = parameters.Turnover == new ConstantProductVenue.Parameters().Turnover;
        var quiet = hasDefaultTurnover ? WithoutBackgroundActivity(parameters) : parameters;
        Venue venue = curve switch
        {
            "constant-product" => new ConstantProductVenue(quiet),
            "weighted" => new WeightedVenue(Copy(quiet, new WeightedVenue.Parameters())),
            "stableswap" => new StableswapVenue(Copy(quiet, new StableswapVenue.Parameters())),
            "basket" => new StableswapVenue(Copy(quiet, new StableswapVenue.Parameters() { Coins = new(4) })),
            "bell" => new ConcentratedLiquidityVenue(Copy(quiet, new ConcentratedLiquidityVenue.Parameters()
            {
                Shape = ConcentratedLiquidityVenue.LiquidityShape.Bell, Range = new(0.05), Bins = new(20),
            })),
            "moving" => new ConcentratedLiquidityVenue(
                Copy(quiet, new ConcentratedLiquidityVenue.Parameters() { RecentreAt = new(0.2) })),
            _ => new ConcentratedLiquidityVenue(Copy(quiet, new ConcentratedLiquidityVenue.Parameters())),
        };
        return Open(venue, paths, seconds, price);
    }

    /// <summary>Creates a constant-product venue with the given parameters.</summary>
    internal static (ConstantProductVenue Venue, Harness Harness) Make(
        ConstantProductVenue.Parameters parameters, int paths = 8, double seconds = 12) =>
        Open(new ConstantProductVenue(parameters), paths, seconds);

    /// <summary>Starts a venue in a market at calm volatility, with its chain up.</summary>
    internal static (TVenue Venue, Harness Harness) Open<TVenue>(
        TVenue venue, int paths = 8, double seconds = 12, double price = Price, double quote = 1)
        where TVenue : Venue
    {
        var harness = new Harness(venue, paths, seconds);
        harness.Set(venue.VenuePorts.MarketPrice, price).Set(venue.VenuePorts.MarketVolatility, 0.93)
            .Set(venue.VenuePorts.ChainIsUp, 1);
        if (venue is StableswapVenue stable)
        {
            harness.Set(stable.QuotePrice, quote);
        }

        return (venue, harness.Start());
    }

    /// <summary>
    /// Disables noise traders and voluntary liquidity changes, so that only orders and arbitrage move the pool.
    /// </summary>
    internal static T WithoutBackgroundActivity<T>(T p)
        where T : PoolParameters =>
        (T)((PoolParameters)p with { Turnover = new(0), Providers = new() { LiquiditySpeed = new(0) } });

    /// <summary>
    /// Applies one tick of a driftless random move at the given volatility to the market price of every path.
    /// </summary>
    internal static void ApplyRandomMove(this Harness harness, VenuePorts ports, double sigma, double seconds)
    {
        var stdDev = sigma * Math.Sqrt(seconds / Tick.SecondsPerYear);
        for (var i = 0; i < harness.Tick.Vectors; i++)
        {
            var logReturn = stdDev * harness.Tick.Normal(99, i) - 0.5 * stdDev * stdDev;
            ports.MarketPrice[i] = Price * LaneMath.Exp(logReturn);
        }
    }

    internal static T Copy<T>(PoolParameters from, T to)
        where T : PoolParameters
    {
        foreach (var property in typeof(PoolParameters).GetProperties().Where(p => p.CanWrite))
        {
            property.SetValue(to, property.GetValue(from));
        }

        return to;
    }

    internal static void AssertFlowsBalance(double before, double after, double enters, double leaves) =>
        Assert.Equal(enters - leaves, after - before, 1e-9 * (Math.Abs(enters) + leaves) + 1e-12 * (before + after));

    internal static double Value(Lane lane) => lane.Span[0];
}
