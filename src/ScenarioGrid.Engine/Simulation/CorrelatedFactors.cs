using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>
/// The generator of factors, which are the correlated standard normal draws that drive markets. It draws an independent
/// normal variate for each market and multiplies the draws by the Cholesky factor of the correlation matrix.
/// </summary>
internal sealed class CorrelatedFactors
{
    private readonly Lane[] _lanes;
    private readonly PhiloxKey[] _keys;
    private readonly double[][] _cholesky;
    private readonly Vec[] _independent;
    private readonly int _rows;

    public CorrelatedFactors(ScenarioPlan plan, IReadOnlyList<Instance> instances, double[] settings)
    {
        _lanes = plan.FactorPorts.Select(f => instances[f.Instance].Lanes[f.Port][0]).ToArray();
        _keys = plan.FactorPorts
            .Select(f => PhiloxKey.Create(
                plan.Campaign.Seed, "factor:" + plan.WiringVariants.GetFactorName(f.Instance, settings)))
            .ToArray();
        _cholesky = plan.GetCholeskyFactor(settings);
        _independent = new Vec[_lanes.Length];
        _rows = _lanes.Select(l => l.Rows).DefaultIfEmpty(0).Max();
    }

    /// <summary>Draws this tick's factors.</summary>
    public void Draw(in Tick tick)
    {
        for (var row = 0; row < _rows; row++)
        {
            for (var i = 0; i < tick.Vectors; i++)
            {
                Draw(tick, row, i);
            }
        }
    }

    private void Draw(in Tick tick, int row, int i)
    {
        for (var factor = 0; factor < _lanes.Length; factor++)
        {
            _independent[factor] = tick.WithKey(_keys[factor]).Normal(row, i);
            if (row >= _lanes[factor].Rows)
            {
                continue;
            }

            var correlated = Vec.Zero;
            for (var source = 0; source <= factor; source++)
            {
                if (_cholesky[factor][source] != 0)
                {
                    correlated += _independent[source] * _cholesky[factor][source];
                }
            }

            _lanes[factor][row, i] = correlated;
        }
    }
}
