using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.MarketData;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The source of the names and correlations that an <see cref="IMarketObserver"/> receives.</summary>
/// <param name="plan">The campaign's plan.</param>
/// <param name="settings">The settings of the case.</param>
/// <param name="instances">The instances, whose components have been created.</param>
internal sealed class ObservedMarkets(ScenarioPlan plan, double[] settings, Instance[] instances)
{
    private readonly IReadOnlyList<Wire> _inputs = plan.WiringVariants.GetWiring(settings).Inputs;
    private readonly CorrelationSpec[] _pairs = plan.GetCorrelations(settings);

    /// <summary>Passes the markets to an observer.</summary>
    public void Inform(IMarketObserver observer)
    {
        var prices = observer.ObservedPrices;
        var markets = Enumerable.Range(0, prices.Count).Select(item => FindSource(prices.At(item))).ToList();
        var roots = markets.ConvertAll(FindRoot);
        double[][] correlations = [.. roots.Select(first => roots.Select(other => Correlate(first, other)).ToArray())];
        observer.Observe(markets.ConvertAll(GetName), correlations);
    }

    private string GetName(int market) => plan.WiringVariants.GetFactorName(market, settings);

    private int FindSource(Lane input) =>
        _inputs.First(wire => instances[wire.To.Instance].Lanes[wire.To.Port][wire.To.Item] == input).From.Instance;

    /// <summary>Returns the market whose price a market follows, directly or indirectly, or else itself.</summary>
    private int FindRoot(int market)
    {
        bool ReadsUnderlying(Wire wire) => wire.To.Instance == market
            && instances[market].Kind.Ports[wire.To.Port].Route!.Slots is [WellKnownNames.Slots.Underlying];

        // The bound on the steps ends a cycle, which the loader reports.
        for (var step = 0; step < instances.Length && _inputs.FirstOrDefault(ReadsUnderlying) is { } wire; step++)
        {
            market = wire.From.Instance;
        }

        return market;
    }

    private double Correlate(int first, int second)
    {
        if (first == second)
        {
            return 1;
        }

        if (instances[first].Component is ISeriesReader one && instances[second].Component is ISeriesReader other
            && one.Series.FindCorrelation(other.Series) is { } recorded)
        {
            return recorded;
        }

        string[] names = [GetName(first), GetName(second)];
        var declared = _pairs.Where(pair => names.Contains(pair.First) && names.Contains(pair.Second));
        return declared.Select(pair => pair.Value).FirstOrDefault();
    }
}
