namespace ScenarioGrid.Models.Tests.Kernel;

/// <summary>
/// A conservation check for a component under test. In each tick, the change of its balance must equal its inflows
/// minus its outflows.
/// </summary>
public sealed class BalanceChecker
{
    private readonly Lane[] _balances;
    private readonly Lane[] _inflows;
    private readonly Lane[] _outflows;
    private readonly double[] _before;

    public BalanceChecker(Component component, string asset, int paths)
    {
        var ports = BuiltInComponents.Catalog.Components.Values.Single(k => k.Type == component.GetType()).Ports;
        _balances = LanesOf(p => p.BalanceAsset);
        _inflows = LanesOf(p => p.InflowAsset);
        _outflows = LanesOf(p => p.OutflowAsset);
        _before = new double[paths];
        Assert.NotEmpty(_balances);
        RecordBalances();

        Lane[] LanesOf(Func<PortInfo, string?> assetOf) =>
            [.. ports.Where(p => assetOf(p) == asset).Select(p => (Lane)p.Read(component))];
    }

    /// <summary>Records the current balances as the opening balances.</summary>
    public void RecordBalances()
    {
        for (var path = 0; path < _before.Length; path++)
        {
            _before[path] = Total(_balances, path);
        }
    }

    /// <summary>Checks the tick that has just run, and records the opening balances of the next.</summary>
    public void Check()
    {
        for (var path = 0; path < _before.Length; path++)
        {
            var now = Total(_balances, path);
            var inflow = Total(_inflows, path);
            var outflow = Total(_outflows, path);
            var residual = Math.Abs(now - _before[path] - (inflow - outflow));
            var allowed = 1e-9 * (Math.Abs(inflow) + Math.Abs(outflow))
                + 1e-12 * (Math.Abs(now) + Math.Abs(_before[path]));
            Assert.True(residual <= allowed,
                $"path {path}: balance went from {_before[path]:R} to {now:R}, inflow {inflow:R}, outflow {outflow:R}");
        }

        RecordBalances();
    }

    private double Total(Lane[] lanes, int path) =>
        lanes.Sum(l => Enumerable.Range(0, l.Rows).Sum(row => l.AllRows[row * _before.Length + path]));
}
