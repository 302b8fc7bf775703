using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Kernel.Components;

/// <summary>A list with one flag for each instance in a list slot, in the order of the campaign file.</summary>
public sealed class FlagLaneList : LaneList
{
    private readonly bool? _fallback;
    private FlagLane[] _lanes = [];

    internal FlagLaneList(LaneKind kind, string route, bool? fallback, Aggregation aggregation)
        : base(kind, FlagLane.ToNumber(fallback ?? false), route, FlagLane.ToNumber(fallback), 1, aggregation) =>
        _fallback = fallback;

    public override UnitInfo Unit => Fraction.Info;

    public override int Count => _lanes.Length;

    /// <summary>Returns the lane at an index.</summary>
    public FlagLane this[int index] => _lanes[index];

    public override void Resize(int count)
    {
        _lanes = new FlagLane[count];
        for (var i = 0; i < count; i++)
        {
            _lanes[i] = new FlagLane(Kind, _fallback ?? false, Rows, Route, _fallback, Aggregation);
        }
    }

    public override Lane At(int index) => _lanes[index];
}
