using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The order in which the instances of a scenario quote and step within a tick.</summary>
/// <remarks>
/// Instances step stage by stage. Within the stages of markets and oracles, an instance steps after those that it
/// reads, so that a chain of derived prices has no lag. Venues, routes and routers quote just before the oracles step.
/// </remarks>
internal sealed class TickOrder
{
    private readonly IReadOnlyList<InstanceSpec> _instances;
    private readonly IReadOnlyList<Wire> _inputs;

    /// <summary>For each instance, the length of the longest chain of prices of its stage that leads to it.</summary>
    private readonly int[] _depths;

    /// <summary>The pairs of instances in which the reader steps after a source in the same stage.</summary>
    private readonly HashSet<(int Source, int Reader)> _derivations;

    public TickOrder(IReadOnlyList<InstanceSpec> instances, IReadOnlyList<Wire> inputs)
    {
        _instances = instances;
        _inputs = inputs;
        _depths = new int[instances.Count];
        (int Source, int Reader)[] links = [.. inputs.Select(w => (Source: w.From.Instance, Reader: w.To.Instance))
            .Where(l => GetStage(l.Source) == GetStage(l.Reader) && GetStage(l.Source) is Stage.Market or Stage.Oracle)
            .Distinct()];

        // Prices that depend on each other have no order, so the links of a cycle keep the previous tick's values.
        var readers = links.ToLookup(l => l.Source, l => l.Reader);
        _derivations = [.. links.Where(l => !Reaches(readers, l.Reader, l.Source))];
        for (var isSettled = false; !isSettled;)
        {
            isSettled = true;
            foreach (var (source, reader) in _derivations.Where(l => _depths[l.Reader] <= _depths[l.Source]))
            {
                _depths[reader] = _depths[source] + 1;
                isSettled = false;
            }
        }
    }

    /// <summary>Returns true if an input must read a copy of its source from before the tick.</summary>
    public bool IsDelayed(Wire input) => ReadsClose(input)
        || (GetStage(input.From.Instance) == GetStage(input.To.Instance)
            && !_derivations.Contains((input.From.Instance, input.To.Instance)));

    /// <summary>Returns the phases of a tick in order.</summary>
    public IReadOnlyList<TickPhase> GetPhases()
    {
        var all = Enumerable.Range(0, _instances.Count).ToArray();
        var quoting = all.Where(i => _instances[i].Kind.IsQuoting).ToArray();
        var isCloseRead = _inputs.Any(w => ReadsClose(w) && GetStage(w.From.Instance) != Stage.Venue);
        return
        [
            .. GetSteps(all.Where(i => GetStage(i) < Stage.Oracle)),
            .. GetQuotes(PhaseAction.Quote, quoting),
            .. GetSteps(all.Where(i => GetStage(i) is >= Stage.Oracle and <= Stage.Venue)),
            .. GetQuotes(PhaseAction.QuoteClose, quoting.Where(i => isCloseRead && GetStage(i) != Stage.Venue)),
            .. GetSteps(all.Where(i => GetStage(i) > Stage.Venue)),
        ];
    }

    private static bool Reaches(ILookup<int, int> readers, int start, int target)
    {
        HashSet<int> reached = [start];
        var pending = new Stack<int>(reached);
        while (pending.TryPop(out var instance))
        {
            foreach (var reader in readers[instance].Where(reached.Add))
            {
                pending.Push(reader);
            }
        }

        return reached.Contains(target);
    }

    private Stage GetStage(int instance) => _instances[instance].Kind.Stage;

    private bool ReadsClose(Wire input) => _instances[input.From.Instance].Kind.IsQuoting
        && _instances[input.To.Instance].Kind.Ports[input.To.Port].ReadsClosingValue;

    private IEnumerable<TickPhase> GetSteps(IEnumerable<int> instances) => instances
        .GroupBy(i => (GetStage(i), _depths[i])).OrderBy(g => g.Key)
        .Select(g => new TickPhase(PhaseAction.Step, [.. g]));

    /// <summary>Returns phases in the reverse order of the stages, because prices pass from venues to senders.</summary>
    private IEnumerable<TickPhase> GetQuotes(PhaseAction action, IEnumerable<int> instances) =>
        instances.GroupBy(GetStage).OrderByDescending(g => g.Key).Select(g => new TickPhase(action, [.. g]));
}
