using System.Reflection;

namespace ScenarioGrid.Models.Tests.Kernel;

/// <summary>Steps one component by itself: its lanes get memory, inputs are set by hand.</summary>
public sealed class Harness
{
    private readonly Component _component;
    private readonly List<Lane> _lanes = [];
    private readonly PhiloxKey _key;
    private readonly PhiloxKey _sharedKey;
    private readonly double _seconds;
    private readonly int _count;
    private readonly int _firstPath;

    /// <param name="component">The component under test.</param>
    /// <param name="paths">Paths of the block; rounded up to whole vectors.</param>
    /// <param name="seconds">Length of a tick.</param>
    /// <param name="count">Ticks of the path.</param>
    /// <param name="seed">Seed of the random numbers.</param>
    /// <param name="lists">Number of lanes of every list port.</param>
    /// <param name="firstPath">Number of the first path.</param>
    public Harness(
        Component component, int paths = 8, double seconds = 12, int count = 1_000_000, ulong seed = 1, int lists = 2,
        int firstPath = 0)
    {
        _component = component;
        (_seconds, _count, _firstPath) = (seconds, count, firstPath);
        Paths = (paths + Vec.Widest - 1) / Vec.Widest * Vec.Widest;
        _key = PhiloxKey.Of(seed, component.GetType().Name);
        _sharedKey = PhiloxKey.Of(seed, "");
        foreach (var (lane, isOfList) in LanesOf(component, lists))
        {
            lane.Attach(Paths);
            _lanes.AddRange(isOfList ? [] : [lane]);
        }
    }

    public int Paths { get; }

    /// <summary>Ticks made.</summary>
    public int Ticks { get; private set; }

    public Tick Tick => new(Ticks, _count, _seconds, _firstPath, Paths, _key, _sharedKey);

    /// <summary>Sets all paths of an input, inbox, dial or factor.</summary>
    /// <remarks>What several parts read from one port has one value.</remarks>
    public Harness Set(Lane lane, double value)
    {
        foreach (var same in _lanes.Contains(lane) && lane.Kind == LaneKind.Input
            ? _lanes.Where(l => l.Kind == LaneKind.Input && l.Route == lane.Route) : [lane])
        {
            same.AllRows.Fill(value);
        }

        return this;
    }

    /// <summary>Couples the component to another one as a campaign does that names it in a slot.</summary>
    public Harness Connect(string slot, Component other)
    {
        var kind = BuiltInComponents.Catalog.Components.Values.Single(k => k.Type == other.GetType());
        foreach (var lane in _lanes.Where(l => l.Route?[..l.Route.LastIndexOf('.')] == slot))
        {
            var port = (Lane)kind.Port(lane.Route![(slot.Length + 1)..])!.Read(other);
            var (to, from) = lane.Kind == LaneKind.Push ? (port, lane) : (lane, port);
            to.Attach(from);
        }

        return this;
    }

    /// <summary>Sets all paths of a row.</summary>
    public Harness Set(Lane lane, int row, double value)
    {
        lane.AllRows.Slice(row * Paths, Paths).Fill(value);
        return this;
    }

    public Harness Start()
    {
        _component.Start(Tick);
        return this;
    }

    /// <summary>Makes ticks; before each one <paramref name="before"/> may set inputs.</summary>
    public Harness Step(int ticks = 1, Action<int>? before = null)
    {
        for (var i = 0; i < ticks; i++)
        {
            before?.Invoke(Ticks);
            _component.Step(Tick);
            Ticks++;
        }

        return this;
    }

    /// <summary>Lanes of a component or part, and of its parts.</summary>
    private static IEnumerable<(Lane Lane, bool IsOfList)> LanesOf(object owner, int lists) => owner.GetType()
        .GetProperties(BindingFlags.Public | BindingFlags.Instance).Where(p => p.GetIndexParameters().Length == 0)
        .SelectMany(property => property.GetValue(owner) switch
        {
            Lane lane => [(lane, false)],
            LaneList list => Resized(list, lists),
            Part part => LanesOf(part, lists),
            _ => [],
        });

    private static IEnumerable<(Lane Lane, bool IsOfList)> Resized(LaneList list, int count)
    {
        list.Resize(count);
        return Enumerable.Range(0, count).Select(i => (list.At(i), true));
    }
}
