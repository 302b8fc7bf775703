using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The points of a sampling design. Each point can be computed from its index alone.</summary>
internal sealed class DesignPoints
{
    private readonly SobolSequence? _sobol;
    private readonly LatinHypercube? _hypercube;
    private readonly int _saltelliAxes;

    public DesignPoints(Design design, ulong seed, long points, int axes)
    {
        if (design is Design.Sobol or Design.Saltelli)
        {
            _saltelliAxes = design == Design.Saltelli ? axes : 0;
            _sobol = new SobolSequence(axes + _saltelliAxes, seed);
        }
        else
        {
            _hypercube = new LatinHypercube(points, axes, seed);
        }
    }

    /// <summary>Returns the coordinate in [0, 1) of one point along one axis.</summary>
    public double Coordinate(long point, int axis)
    {
        if (_saltelliAxes == 0)
        {
            return _sobol is not null ? _sobol.Coordinate(point, axis) : _hypercube!.Coordinate(point, axis);
        }

        // Saltelli's design comes in rows. A row holds two independent points A and B, followed by one copy of A per
        // axis in which that axis's coordinate is taken from B.
        var (row, column) = Math.DivRem(point, _saltelliAxes + 2);
        return _sobol!.Coordinate(row, column == 1 || column == axis + 2 ? _saltelliAxes + axis : axis);
    }
}
