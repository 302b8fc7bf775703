using System.Reflection;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Testing;

/// <summary>Runs one component in isolation. The harness allocates its lanes, and the test sets its inputs.</summary>
/// <remarks>
/// Call <see cref="Start"/> once and then <see cref="Step"/>, and read the results from the component's lanes. Unlike
/// the engine, the harness does not clear inboxes or draw risk factors. They keep the values that the test sets.
/// </remarks>
/// <example>
/// <code>
/// new Harness(vault, seconds: 60).Set(vault.Price, 2000).Start().Step(ticks: 10);
/// Assert.Equal(0, vault.BadDebt.Span[0]);
/// </code>
/// </example>
public sealed class Harness
{
    private readonly Component _component;
    private readonly List<Lane> _lanes = [];
    private readonly PhiloxKey _key;
    private readonly PhiloxKey _sharedKey;
    private readonly int _count;
    private readonly int _firstPath;
    private double _seconds;
    private int _changeIndex;
    private double _changeTime;
    private TickTime? _previous;

    /// <summary>Allocates the lanes of a component.</summary>
    /// <param name="component">The component under test.</param>
    /// <param name="paths">Number of paths. It is rounded up to whole vectors.</param>
    /// <param name="seconds">Length of a tick.</param>
    /// <param name="count">Total number of ticks in a path.</param>
    /// <param name="seed">Seed of the random numbers.</param>
    /// <param name="lists">Number of lanes in every list port.</param>
    /// <param name="firstPath">Index of the first path.</param>
    public Harness(
        Component component, int paths = 8, double seconds = 12, int count = 1_000_000, ulong seed = 1, int lists = 2,
        int firstPath = 0)
    {
        ArgumentNullException.ThrowIfNull(component);
        _component = component;
        _seconds = seconds;
        _count = count;
        _firstPath = firstPath;
        Paths = (paths + Vec.MaxWidth - 1) / Vec.MaxWidth * Vec.MaxWidth;
        _key = PhiloxKey.Create(seed, component.GetType().Name);
        _sharedKey = PhiloxKey.Create(seed, "");
        foreach (var (lane, isListItem) in GetLanes(component, lists))
        {
            lane.Attach(Paths);
            if (!isListItem)
            {
                _lanes.Add(lane);
            }
        }
    }

    /// <summary>Number of paths, rounded up to whole vectors.</summary>
    public int Paths { get; }

    /// <summary>Number of ticks run so far.</summary>
    public int Ticks { get; private set; }

    /// <summary>The context of the next tick.</summary>
    public Tick Tick => new(GetTime(), _firstPath, Paths, _key, _sharedKey);

    /// <summary>Changes the length of the next tick and all later ticks, as the engine does around a shock.</summary>
    /// <remarks>
    /// The tick before the change is not informed of it, so its <c>NextSeconds</c> is its own length.
    /// </remarks>
    public Harness SetTickLength(double seconds)
    {
        _changeTime = GetTime().Start;
        _changeIndex = Ticks;
        _seconds = seconds;
        return this;
    }

    /// <summary>Sets an input, inbox, stress input or factor on all paths.</summary>
    /// <remarks>If several parts read the same port, all their inputs are set.</remarks>
    public Harness Set(Lane lane, double value)
    {
        var isInput = lane.Kind == LaneKind.Input && _lanes.Contains(lane);
        var targets = isInput ? _lanes.Where(l => l.Kind == LaneKind.Input && l.Route == lane.Route) : [lane];
        foreach (var target in targets)
        {
            target.AllRows.Fill(value);
        }

        return this;
    }

    /// <summary>Connects the component to another one, as if a campaign had named that one in the slot.</summary>
    public Harness Connect(string slot, Component other)
    {
        var kind = KindLookup.Find(other);
        foreach (var lane in _lanes.Where(l => l.Route?[..l.Route.LastIndexOf('.')] == slot))
        {
            var route = Route.Parse(lane.Route!);
            if (route.IsOptional && kind.FindPort(route.Port) is null)
            {
                continue;
            }

            var portInfo = kind.FindPort(route.Port)
                ?? throw new ArgumentException($"{kind.Name} has no port '{route.Port}'.", nameof(other));
            var port = (Lane)portInfo.Read(other);
            if (lane.Kind == LaneKind.Push)
            {
                port.Attach(lane);
            }
            else
            {
                lane.Attach(port);
            }

            if (_component is IModelReader reader && reader.ModelSource == lane)
            {
                reader.ReadModel(other);
            }
        }

        return this;
    }

    /// <summary>Sets one row of a lane on all paths.</summary>
    public Harness Set(Lane lane, int row, double value)
    {
        lane.AllRows.Slice(row * Paths, Paths).Fill(value);
        return this;
    }

    /// <summary>Initialises the component. Set the inputs that its initial state depends on first.</summary>
    public Harness Start()
    {
        _component.Start(Tick);
        return this;
    }

    /// <summary>
    /// Lets a venue, route or router quote for the next tick, so that a connected sender can step before it. Without
    /// this call, it quotes at the start of its step.
    /// </summary>
    /// <exception cref="InvalidCastException">The component is not a <see cref="QuotingComponent"/>.</exception>
    public Harness Quote()
    {
        ((QuotingComponent)_component).Quote(Tick);
        return this;
    }

    /// <summary>
    /// Runs a number of ticks. <paramref name="before"/> is called before each tick and may set inputs.
    /// </summary>
    public Harness Step(int ticks = 1, Action<int>? before = null)
    {
        for (var i = 0; i < ticks; i++)
        {
            before?.Invoke(Ticks);
            _component.Step(Tick);
            _previous = GetTime();
            Ticks++;
        }

        return this;
    }

    private TickTime GetTime()
    {
        var sinceChange = TickTime.Uniform(Ticks - _changeIndex, _count - _changeIndex, _seconds);
        return sinceChange with
        {
            Index = Ticks,
            Count = _count,
            Start = _changeTime + sinceChange.Start,
            End = _changeTime + sinceChange.End,
            PreviousStart = _previous?.Start ?? -_seconds,
            PreviousSeconds = _previous?.Seconds ?? _seconds,
            Horizon = _changeTime + sinceChange.Horizon,
            RandomCounter = (uint)Ticks,
        };
    }

    /// <summary>Returns the lanes of a component or part, including those of its nested parts.</summary>
    private static IEnumerable<(Lane Lane, bool IsListItem)> GetLanes(object owner, int lists) => owner.GetType()
        .GetProperties(BindingFlags.Public | BindingFlags.Instance).Where(p => p.GetIndexParameters().Length == 0)
        .SelectMany(property => property.GetValue(owner) switch
        {
            Lane lane => [(lane, false)],
            LaneList list => Resized(list, lists),
            Part part => GetLanes(part, lists),
            PartMap map => map.Keys.SelectMany((_, index) => GetLanes(map.At(index), lists)),
            _ => [],
        });

    private static IEnumerable<(Lane Lane, bool IsListItem)> Resized(LaneList list, int count)
    {
        list.Resize(count);
        return Enumerable.Range(0, count).Select(i => (list.At(i), true));
    }
}
