using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>
/// The generator of correlated random factors. It draws an independent normal variate for each instance and multiplies
/// the draws by the Cholesky factor of the correlation matrix.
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
        for (var f = 0; f < _lanes.Length; f++)
        {
            _independent[f] = tick.WithKey(_keys[f]).Normal(row, i);
            if (row >= _lanes[f].Rows)
            {
                continue;
            }

            var correlated = Vec.Zero;
            for (var g = 0; g <= f; g++)
            {
                if (_cholesky[f][g] != 0)
                {
                    correlated += _independent[g] * _cholesky[f][g];
                }
            }

            _lanes[f][row, i] = correlated;
        }
    }
}
