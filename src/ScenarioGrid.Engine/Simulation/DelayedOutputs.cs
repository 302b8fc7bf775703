using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The copies of outputs as they were before the tick, for readers in the same stage.</summary>
internal sealed class DelayedOutputs
{
    private readonly Dictionary<Lane, Lane> _copies = [];
    private readonly (LaneRows Original, LaneRows Copy)[] _rows;

    /// <param name="outputs">The outputs, which have their memory. They may be listed more than once.</param>
    public DelayedOutputs(IEnumerable<Lane> outputs)
    {
        Lane[] originals = [.. outputs.Distinct()];
        var memory = new LaneMemory(originals.Sum(lane => lane.AllRows.Length));
        var offset = 0;
        foreach (var original in originals)
        {
            var copy = Lane.State<Number>(rows: original.Rows);
            copy.Attach(memory, offset, original.Paths);
            offset += copy.AllRows.Length;
            _copies.Add(original, copy);
        }

        _rows = Array.ConvertAll(originals, lane => (new LaneRows(lane), new LaneRows(_copies[lane])));
    }

    /// <summary>Returns the lane that has the earlier values of an output.</summary>
    public Lane GetCopy(Lane output) => _copies[output];

    /// <summary>Copies the current values of all outputs.</summary>
    public void Update()
    {
        foreach (var (original, copy) in _rows)
        {
            for (var i = 0; i < original.Vectors; i++)
            {
                copy[i] = original[i];
            }
        }
    }
}
