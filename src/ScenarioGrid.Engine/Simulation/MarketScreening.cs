using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The simulation of only the independent markets, which ranks many paths at little cost.</summary>
/// <remarks>
/// The markets have the shocks and the random numbers of a full simulation, but no price impact. The result has two
/// columns for each market: the negated lowest price of each path, and its highest price. In both, a higher value is a
/// more extreme path.
/// </remarks>
public sealed class MarketScreening : IBlockSimulation
{
    /// <summary>The number of paths that are stepped together.</summary>
    internal const int BlockPaths = 128;

    private readonly Campaign _campaign;
    private readonly ScenarioBlock _block;
    private readonly int[] _markets;
    private readonly TickStep[] _steps;
    private readonly double[][] _scores;
    private int _firstPath;
    private int _tick;

    /// <exception cref="ScenarioFaultException">The settings violate a rule.</exception>
    internal MarketScreening(ScenarioPlan plan, Instance[] instances)
    {
        _campaign = plan.Campaign;
        var settings = plan.Cells.Settings(0);
        ScenarioFactory.CheckRules(plan, settings);
        _block = ScenarioFactory.StartBlock(plan, settings, instances, blockIndex: 0, last: null);
        _markets = [.. Enumerable.Range(0, instances.Length).Where(index => IsScreened(instances[index].Kind))];
        _steps = [.. _block.Steps.Where(step => IsScreened(instances[step.Instance].Kind))];
        _scores = [.. Enumerable.Range(0, 2 * _markets.Length).Select(_ => new double[_campaign.Paths])];
        Array.ForEach(_scores, column => Array.Fill(column, double.NegativeInfinity));
    }

    bool IBlockSimulation.IsDone => _firstPath >= _campaign.Paths;

    /// <summary>Returns true if a campaign has a market that can be screened.</summary>
    public static bool AppliesTo(Campaign campaign) => campaign.Instances.Any(spec => IsScreened(spec.Kind));

    /// <inheritdoc/>
    /// <remarks>A tick counts by the share of the instances that it steps.</remarks>
    long IBlockSimulation.Advance(long pathTicks)
    {
        var perTick = Math.Max(1, _block.Paths * _markets.Length / _campaign.Instances.Count);
        var ticks = (int)Math.Clamp(pathTicks / perTick, 1, _campaign.Ticks - _tick);
        for (var end = _tick + ticks; _tick < end; _tick++)
        {
            _block.BeginTick(_tick);
            Array.ForEach(_steps, step => _block.Perform(step));
            RecordExtremes();
        }

        if (_tick == _campaign.Ticks)
        {
            _tick = 0;
            _firstPath += _block.Paths;
            _block.Restart(_firstPath, _markets);
        }

        return (long)ticks * perTick;
    }

    CellResult IBlockSimulation.GetResult() => new(Cell: 0, [], Error: null) { PathValues = _scores };

    private static bool IsScreened(ComponentKind kind) =>
        MarketSubsteps.IsIndependentMarket(kind) && kind.FindPort(WellKnownNames.Ports.Price) is not null;

    private void RecordExtremes()
    {
        var count = Math.Min(_block.Paths, _campaign.Paths - _firstPath);
        for (var market = 0; market < _markets.Length; market++)
        {
            var prices = _block.Instances[_markets[market]].Port(WellKnownNames.Ports.Price)[0].AllRows;
            var falls = _scores[2 * market].AsSpan(_firstPath, count);
            var rises = _scores[2 * market + 1].AsSpan(_firstPath, count);
            for (var path = 0; path < count; path++)
            {
                falls[path] = Math.Max(falls[path], -prices[path]);
                rises[path] = Math.Max(rises[path], prices[path]);
            }
        }
    }
}
