using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>Coordinates of the points of a sampled design, each by its number alone.</summary>
public sealed class DesignPoints
{
    private readonly SobolSequence? _sobol;
    private readonly LatinHypercube? _hypercube;
    private readonly int _paired;

    public DesignPoints(Design design, ulong seed, long points, int axes)
    {
        if (design is Design.Sobol or Design.Saltelli)
        {
            _paired = design == Design.Saltelli ? axes : 0;
            _sobol = new SobolSequence(axes + _paired, seed);
        }
        else
        {
            _hypercube = new LatinHypercube(points, axes, seed);
        }
    }

    /// <summary>Coordinate in [0, 1) of one point along one axis.</summary>
    public double Coordinate(long point, int axis)
    {
        if (_paired == 0)
        {
            return _sobol is not null ? _sobol.Coordinate(point, axis) : _hypercube!.Coordinate(point, axis);
        }

        // A row is the first point, the second, and the first with one setting after the other of the second.
        var (row, cell) = Math.DivRem(point, _paired + 2);
        return _sobol!.Coordinate(row, cell == 1 || cell == axis + 2 ? _paired + axis : axis);
    }
}
