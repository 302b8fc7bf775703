using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Testing;

/// <summary>
/// A conservation check for a component under test. In each tick, the change of its balance must equal its inflows
/// minus its outflows.
/// </summary>
public sealed class BalanceChecker
{
    private readonly Lane[] _balances;
    private readonly Lane[] _inflows;
    private readonly Lane[] _outflows;
    private readonly double[] _openingBalances;

    /// <summary>Creates a check and records the current balances as the opening balances.</summary>
    /// <param name="component">A component whose lanes a <see cref="Harness"/> has allocated.</param>
    /// <param name="asset">The name of the asset in the component's <c>[Balance]</c> attributes.</param>
    /// <param name="paths">The value of <see cref="Harness.Paths"/>.</param>
    /// <param name="kind">The kind with the component's data, if that data selects another class.</param>
    /// <exception cref="ArgumentException">The component has no balance of the asset.</exception>
    public BalanceChecker(Component component, string asset, int paths, ComponentKind? kind = null)
    {
        ArgumentNullException.ThrowIfNull(component);
        var ports = (kind ?? KindLookup.Find(component)).Ports;
        _balances = LanesOf(p => p.BalanceAsset);
        _inflows = LanesOf(p => p.InflowAsset);
        _outflows = LanesOf(p => p.OutflowAsset);
        _openingBalances = new double[paths];
        if (_balances.Length == 0)
        {
            throw new ArgumentException($"{component.GetType().Name} has no balance of '{asset}'.", nameof(asset));
        }

        RecordBalances();

        Lane[] LanesOf(Func<PortInfo, string?> assetOf) =>
            [.. ports.Where(p => assetOf(p) == asset).Select(p => (Lane)p.Read(component))];
    }

    /// <summary>Records the current balances as the opening balances.</summary>
    public void RecordBalances()
    {
        for (var path = 0; path < _openingBalances.Length; path++)
        {
            _openingBalances[path] = Total(_balances, path);
        }
    }

    /// <summary>Checks the tick that has just run, and records the opening balances of the next.</summary>
    /// <exception cref="ComponentAssertionException">The asset is not conserved on some path.</exception>
    public void Check()
    {
        for (var path = 0; path < _openingBalances.Length; path++)
        {
            var closingBalance = Total(_balances, path);
            var inflow = Total(_inflows, path);
            var outflow = Total(_outflows, path);
            var opening = _openingBalances[path];
            var residual = Math.Abs(closingBalance - opening - (inflow - outflow));
            var allowed = ConservationCheck.FlowTolerance * (Math.Abs(inflow) + Math.Abs(outflow))
                + ConservationCheck.BalanceTolerance * (Math.Abs(closingBalance) + Math.Abs(opening));
            if (double.IsNaN(residual) || residual > allowed)
            {
                throw new ComponentAssertionException(
                    $"On path {path}, the balance changed from {opening:R} to {closingBalance:R}, "
                    + $"but the inflow was {inflow:R} and the outflow was {outflow:R}.");
            }
        }

        RecordBalances();
    }

    private double Total(Lane[] lanes, int path) =>
        lanes.Sum(l => Enumerable.Range(0, l.Rows).Sum(row => l.AllRows[row * _openingBalances.Length + path]));
}
