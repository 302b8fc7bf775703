using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>
/// The conservation check for one asset of one instance. In every tick, the change in the balance must equal inflows
/// minus outflows.
/// </summary>
public sealed class ConservationCheck
{
    /// <summary>Allowed imbalance as a share of the gross flow of the tick.</summary>
    public const double FlowTolerance = 1e-9;

    /// <summary>
    /// Allowed imbalance as a share of the balance. It covers the rounding error of adding a small flow to a large
    /// balance.
    /// </summary>
    public const double BalanceTolerance = 1e-12;

    private readonly Lane[] _balances;
    private readonly Lane[] _inflows;
    private readonly Lane[] _outflows;
    private readonly double[] _before;
    private readonly double[] _now;
    private readonly double[] _totalIn;
    private readonly double[] _totalOut;

    private ConservationCheck(
        string instance, string asset, int paths, Lane[] balances, Lane[] inflows, Lane[] outflows)
    {
        Instance = instance;
        Asset = asset;
        _before = new double[paths];
        _now = new double[paths];
        _totalIn = new double[paths];
        _totalOut = new double[paths];
        _balances = balances;
        _inflows = inflows;
        _outflows = outflows;
    }

    public string Instance { get; }

    public string Asset { get; }

    /// <summary>
    /// Creates one check for each asset that the instance's lanes declare as a balance, inflow or outflow.
    /// </summary>
    public static IEnumerable<ConservationCheck> CreateAll(Instance instance)
    {
        var ports = instance.Kind.Ports.Index().Where(port => port.Item.IsConserved).ToArray();
        var assets = ports.SelectMany(p => new[] { p.Item.BalanceAsset, p.Item.InflowAsset, p.Item.OutflowAsset })
            .OfType<string>().Distinct().Order(StringComparer.Ordinal);
        Lane[] Lanes(Func<PortInfo, string?> role, string asset) =>
            [.. ports.Where(port => role(port.Item) == asset).SelectMany(port => instance.Lanes[port.Index])];
        return assets.Select(a => new ConservationCheck(
            instance.Name, a, instance.Paths, Lanes(p => p.BalanceAsset, a), Lanes(p => p.InflowAsset, a),
            Lanes(p => p.OutflowAsset, a)));
    }

    /// <summary>Records the current balances as the opening balances of the next tick.</summary>
    public void RecordOpeningBalances() => SumLanes(_balances, _before);

    /// <summary>Checks the tick that has just completed and records the opening balances of the next.</summary>
    /// <param name="tick">The completed tick.</param>
    /// <param name="paths">The number of real paths. Padding in the last vector is ignored.</param>
    /// <exception cref="ScenarioFaultException">The asset is not conserved on some path.</exception>
    public void Check(in Tick tick, int paths)
    {
        SumLanes(_balances, _now);
        SumLanes(_inflows, _totalIn);
        SumLanes(_outflows, _totalOut);
        for (var i = 0; i < tick.Vectors; i++)
        {
            var before = Vec.Load(_before, i);
            var now = Vec.Load(_now, i);
            var inflows = Vec.Load(_totalIn, i);
            var outflows = Vec.Load(_totalOut, i);
            var residual = Vec.Abs(now - before - (inflows - outflows));
            var gross = Vec.Abs(inflows) + Vec.Abs(outflows);
            var allowed = gross * FlowTolerance + (Vec.Abs(now) + Vec.Abs(before)) * BalanceTolerance;
            if (!(residual <= allowed).All)
            {
                var isBalanced = (residual <= allowed).ToIndicator();
                ThrowForFirstUnbalancedPath(tick, i, paths, isBalanced, new Movement(before, now, inflows, outflows));
            }

            now.Store(_before, i);
        }
    }

    private static void SumLanes(Lane[] lanes, Span<double> total)
    {
        total.Clear();
        foreach (var lane in lanes)
        {
            RowSums.Add(lane.AllRows, total);
        }
    }

    private void ThrowForFirstUnbalancedPath(in Tick tick, int i, int paths, Vec isBalanced, Movement movement)
    {
        for (var element = 0; element < Vec.Width; element++)
        {
            var path = tick.FirstPath + i * Vec.Width + element;
            if (isBalanced[element] == 0 && path < paths)
            {
                var at = new FaultLocation(path, tick.Index, tick.Start);
                throw new ScenarioFaultException("conservation", Instance, Asset, at,
                    $"the balance changed from {movement.Before[element]:R} to {movement.After[element]:R}, "
                    + $"but the inflow was {movement.Inflow[element]:R} "
                    + $"and the outflow was {movement.Outflow[element]:R}");
            }
        }
    }

    private readonly record struct Movement(Vec Before, Vec After, Vec Inflow, Vec Outflow);
}
