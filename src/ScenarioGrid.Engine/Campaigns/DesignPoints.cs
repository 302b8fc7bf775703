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

        // A Saltelli row holds point A, point B, and then for each axis point A with that coordinate taken from B.
        var (row, cell) = Math.DivRem(point, _saltelliAxes + 2);
        return _sobol!.Coordinate(row, cell == 1 || cell == axis + 2 ? _saltelliAxes + axis : axis);
    }
}
