using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>The address of a lane: the indices of its instance in tick order, its port and its list item.</summary>
public readonly record struct LaneAddress(int Instance, int Port, int Item);

/// <summary>A connection from an output to an input.</summary>
/// <param name="From">The output.</param>
/// <param name="To">The input.</param>
/// <param name="Delayed">
/// True if the reader gets a copy of the previous tick's value. This is the rule within a stage, so that the order of
/// its instances does not affect results. See <see cref="TickOrder"/> for the exceptions.
/// </param>
public sealed record Wire(LaneAddress From, LaneAddress To, bool Delayed);

/// <summary>An inbox and everything pushed to it, in tick order.</summary>
/// <param name="To">The inbox.</param>
/// <param name="Wires">The pushes.</param>
/// <param name="Shares">
/// The share of each push that arrives, or null if all arrive in full. Shares below 1 disable a feedback loop.
/// </param>
public sealed record InboxWires(LaneAddress To, IReadOnlyList<Wire> Wires, double[]? Shares);

/// <summary>A wiring error: the instance and slot, the name in that slot, and the diagnostic.</summary>
public sealed record WiringError(string Instance, string Slot, string Target, string Code, string Message);

/// <summary>The connections between lanes, computed once per campaign.</summary>
/// <remarks>
/// Each input and push declares a route: the slots to follow and the port at their end. For example, the route
/// <c>venue/market.price</c> leads to the price of the market of the instance in the slot <c>venue</c>.
/// </remarks>
public sealed class Wiring
{
    /// <summary>
    /// The share of an order that arrives when its feedback loop is cut (disabled). It is too small to move a price,
    /// but it is not zero, because an empty order would never be filled and its sender would keep waiting.
    /// </summary>
    private const double CutShare = 1e-3;

    private readonly IReadOnlyList<InstanceSpec> _instances;
    private readonly bool _isCut;
    private readonly Dictionary<string, int> _index = new(StringComparer.Ordinal);
    private readonly List<Wire> _inputs = [];
    private readonly List<Wire> _pushes = [];
    private readonly List<WiringError> _errors = [];

    /// <summary>Wires instances that are given in tick order, optionally cutting every feedback loop.</summary>
    public Wiring(IReadOnlyList<InstanceSpec> instances, bool isCut = false)
    {
        _instances = instances;
        _isCut = isCut;
        for (var i = 0; i < instances.Count; i++)
        {
            _index[instances[i].Name] = i;
        }

        ListCounts = new int[instances.Count][];
        for (var i = 0; i < instances.Count; i++)
        {
            ListCounts[i] = instances[i].Kind.Ports
                .Select(p => p.IsList ? GetSlotTargets(instances[i], p.Route!.Slots[0]).Count : 1)
                .ToArray();
            for (var port = 0; port < instances[i].Kind.Ports.Count; port++)
            {
                Connect(i, port);
            }
        }

        var order = new TickOrder(instances, _inputs);
        Phases = _errors.Count > 0 ? [] : order.GetPhases(_pushes);
        _inputs = [.. _inputs.Select(w => w with { Delayed = order.IsDelayed(w) })];
        _pushes = [.. _pushes.Select(w => w with { Delayed = order.IsDelayed(w) })];
        var inboxes = _pushes.GroupBy(w => w.To).OrderBy(g => g.Key.Instance).ThenBy(g => g.Key.Port);
        Inboxes = inboxes
            .Select(g => CreateInbox(
                g.Key, [.. g.OrderBy(w => w.From.Instance).ThenBy(w => w.From.Port).ThenBy(w => w.From.Item)], isCut))
            .ToList();
        InitialisationPasses = CountInitialisationPasses();
        Tables = [.. _inputs.Where(w => IsTable(w.To)).Select(w => (w.To, w.From)),
            .. _pushes.Where(w => IsTable(w.From)).Select(w => (w.From, w.To))];
    }

    public IReadOnlyList<Wire> Inputs => _inputs;

    public IReadOnlyList<InboxWires> Inboxes { get; }

    /// <summary>The phases of a tick, in order. There are none if the wiring has errors.</summary>
    public IReadOnlyList<TickPhase> Phases { get; }

    /// <summary>
    /// The lanes without a fixed number of rows (values per path), each paired with the lane that determines that
    /// number. They are unrelated to tables of input data.
    /// </summary>
    public IReadOnlyList<(LaneAddress Lane, LaneAddress Like)> Tables { get; }

    /// <summary>The number of lanes, indexed by instance and then by port.</summary>
    public int[][] ListCounts { get; }

    /// <summary>
    /// Number of initialisation passes, in tick order, until every instance has read the initial values of all its
    /// inputs. It is one more than the largest number of backward or delayed wires in a chain of inputs. If the inputs
    /// form a cycle, it is one more than the number of instances.
    /// </summary>
    public int InitialisationPasses { get; }

    public IReadOnlyList<WiringError> Errors => _errors;

    /// <summary>Returns true if wiring some instances would give these connections. Parameters do not matter.</summary>
    internal bool AppliesTo(IReadOnlyList<InstanceSpec> instances, bool isCut)
    {
        static bool IsWiredAlike(InstanceSpec first, InstanceSpec second) =>
            first.Name == second.Name && first.Kind == second.Kind && ReferenceEquals(first.Slots, second.Slots);

        return isCut == _isCut && instances.Count == _instances.Count
            && instances.Zip(_instances, IsWiredAlike).All(isAlike => isAlike);
    }

    /// <summary>Returns the position of an instance in tick order, or -1 if there is none of that name.</summary>
    public int IndexOf(string instance) => _index.GetValueOrDefault(instance, -1);

    /// <summary>Returns the kind of an instance.</summary>
    public ComponentKind GetKind(string instance) => _instances[_index[instance]].Kind;

    /// <summary>Returns true if a kind has a compatible counterpart for a port to read from or push to.</summary>
    public static bool SupportsPort(ComponentKind kind, PortInfo port)
    {
        ArgumentNullException.ThrowIfNull(kind);
        ArgumentNullException.ThrowIfNull(port);
        return FindPort(kind, port) is >= 0 and var otherPort && port.Requires?.IsMetBy(kind) != false
            && kind.Ports[otherPort].Unit.IsCompatibleWith(port.Unit) && HasRowsFor(kind.Ports[otherPort], port);
    }

    private static bool HasRowsFor(PortInfo otherPort, PortInfo port) => port.IsTable || otherPort.Rows == port.Rows;

    /// <summary>Returns true if a kind has every port that a slot requires. If all ports of the slot are optional, the
    /// kind must have one of them.</summary>
    public static bool FitsSlot(ComponentKind kind, SlotInfo slot)
    {
        ArgumentNullException.ThrowIfNull(slot);
        var ports = slot.Ports.Where(p => p.Route!.Slots.Count == 1).ToLookup(p => p.Route!.IsOptional);
        var hasOnlyOptionalPorts = ports[true].Any() && !ports[false].Any();
        return hasOnlyOptionalPorts
            ? ports[true].Any(p => SupportsPort(kind, p))
            : ports[false].All(p => SupportsPort(kind, p));
    }

    /// <summary>Returns the names of the kinds that fit a slot, in alphabetical order.</summary>
    internal static List<string> ListAcceptedKinds(ComponentCatalog catalog, SlotInfo slot) =>
        [.. catalog.Components.Values.Where(k => FitsSlot(k, slot)).Select(k => k.Name).Order(StringComparer.Ordinal)];

    /// <summary>Returns the instances with every slot entry that names one instance replaced by another.</summary>
    public static IReadOnlyList<InstanceSpec> Substitute(
        IReadOnlyList<InstanceSpec> instances, string replaced, string by) =>
        [.. instances.Select(i => i.Name == by ? i : i with
        {
            Slots = i.Slots.ToDictionary(s => s.Key, s => (IReadOnlyList<string>)
                [.. s.Value.Select(n => n == replaced ? by : n)], StringComparer.Ordinal),
        })];

    private InstanceSpec? Find(string name) => _index.TryGetValue(name, out var index) ? _instances[index] : null;

    private bool IsTable(LaneAddress lane) => _instances[lane.Instance].Kind.Ports[lane.Port].IsTable;

    private int CountInitialisationPasses()
    {
        var passes = new int[_instances.Count];
        var isSettled = false;
        for (var round = 0; round < passes.Length && !isSettled; round++)
        {
            isSettled = true;
            foreach (var wire in _inputs)
            {
                var from = wire.From.Instance;
                var to = wire.To.Instance;
                var requiredPasses = passes[from] + (wire.Delayed || from >= to ? 1 : 0);
                if (requiredPasses > passes[to])
                {
                    passes[to] = requiredPasses;
                    isSettled = false;
                }
            }
        }

        return 1 + (isSettled ? passes.DefaultIfEmpty(0).Max() : passes.Length);
    }

    private InboxWires CreateInbox(LaneAddress to, IReadOnlyList<Wire> wires, bool isCut)
    {
        bool IsLoop(Wire wire) => _instances[wire.From.Instance].Kind.Ports[wire.From.Port].FeedbackLoop is not null;
        return new InboxWires(
            to, wires, isCut && wires.Any(IsLoop) ? [.. wires.Select(w => IsLoop(w) ? CutShare : 1)] : null);
    }

    private static IReadOnlyList<string> GetSlotTargets(InstanceSpec spec, string slot) =>
        spec.Slots.TryGetValue(slot, out var names) ? names : [];

    private void Connect(int instance, int port)
    {
        WorkBudget.Check();
        var info = _instances[instance].Kind.Ports[port];
        if (info.Kind is not (LaneKind.Input or LaneKind.Push))
        {
            return;
        }

        if (!info.IsList)
        {
            if (Follow(instance, info, instance, 0) is [var only, ..])
            {
                Connect(new LaneAddress(instance, port, 0), info, only);
            }

            return;
        }

        var targetNames = GetSlotTargets(_instances[instance], info.Route!.Slots[0]);
        for (var item = 0; item < targetNames.Count; item++)
        {
            if (_index.TryGetValue(targetNames[item], out var first)
                && Follow(instance, info, first, followed: 1) is [var target, ..])
            {
                Connect(new LaneAddress(instance, port, item), info, target);
            }
        }
    }

    private void Connect(LaneAddress source, PortInfo info, int target)
    {
        var spec = _instances[source.Instance];
        var other = _instances[target];
        var isPush = info.Kind == LaneKind.Push;
        var slot = info.Route!.Slots[0];
        var targetName = GetSlotTargets(spec, slot)[source.Item];
        if (info.Route.IsOptional && !SupportsPort(other.Kind, info))
        {
            // At the end of a longer route, the other instance is not the one in the slot.
            if (info.Route.Slots.Count == 1 && !FitsSlot(other.Kind, spec.Kind.Slots.First(s => s.Name == slot)))
            {
                _errors.Add(new WiringError(spec.Name, slot, targetName, "WRONG_KIND",
                    $"{spec.Name}.{slot}: '{other.Name}' is {other.Kind.NameWithArticle}, which has no output that "
                    + $"{spec.Kind.NameWithArticle} reads"));
            }

            return;
        }

        var otherPort = FindPort(other.Kind, info);
        if (otherPort < 0)
        {
            var missing = $"{(isPush ? "inbox or stress input" : "output")} '{info.Route.Port}'";
            _errors.Add(new WiringError(spec.Name, slot, targetName, "WRONG_KIND",
                $"{spec.Name}.{slot}: '{other.Name}' is {other.Kind.NameWithArticle}, which has no {missing} "
                + $"that {spec.Kind.NameWithArticle} needs{AdviseOnCondition(spec.Kind, other.Kind)}"));
        }
        else if (!other.Kind.Ports[otherPort].Unit.IsCompatibleWith(info.Unit))
        {
            _errors.Add(new WiringError(spec.Name, slot, targetName, "PORT_UNIT",
                $"{spec.Name}.{info.Name} takes {info.Unit.Name}, but {other.Name}.{info.Route.Port} is "
                + other.Kind.Ports[otherPort].Unit.Name));
        }
        else if (!HasRowsFor(other.Kind.Ports[otherPort], info))
        {
            _errors.Add(new WiringError(spec.Name, slot, targetName, "PORT_ROWS",
                $"{spec.Name}.{info.Name} takes {info.Rows} rows, but {other.Name}.{info.Route.Port} has "
                + other.Kind.Ports[otherPort].Rows));
        }
        else if (info.Requires?.IsMetBy(other.Kind) == false)
        {
            _errors.Add(new WiringError(spec.Name, slot, targetName, "WRONG_KIND",
                $"{spec.Name}.{slot}: '{other.Name}' is {other.Kind.NameWithArticle}, which "
                + info.Requires.ErrorMessage));
        }
        else
        {
            var otherLane = new LaneAddress(target, otherPort, 0);
            if (isPush)
            {
                _pushes.Add(new Wire(source, otherLane, Delayed: false));
            }
            else
            {
                _inputs.Add(new Wire(otherLane, source, Delayed: false));
            }
        }
    }

    /// <summary>Returns the advice for a provider from another assembly that states no condition, or "".</summary>
    private static string AdviseOnCondition(ComponentKind consumer, ComponentKind provider) =>
        provider.Type.Assembly != consumer.Type.Assembly && !provider.Parts.Contains(typeof(Condition))
            ? " (in a plug-in, add the part Condition and set its ports)"
            : "";

    /// <summary>
    /// Returns the instances that a route of <paramref name="instance"/> reaches from <paramref name="start"/>,
    /// skipping the <paramref name="followed"/> slots that were already followed.
    /// </summary>
    private List<int> Follow(int instance, PortInfo info, int start, int followed)
    {
        var reached = new List<int> { start };
        for (var step = followed; step < info.Route!.Slots.Count; step++)
        {
            var slots = info.Route.Slots[step].Split('|');
            var isOwnSlot = step == 0;
            IReadOnlyList<string> GetNames(InstanceSpec owner, string slot) =>
                isOwnSlot ? GetSlotTargets(owner, slot) : SlotNames.Follow(owner, slot, Find);
            var next = reached.SelectMany(i => slots.SelectMany(slot => GetNames(_instances[i], slot)))
                .Where(_index.ContainsKey).Select(n => _index[n]).ToList();
            if (next.Count == 0)
            {
                if (info.Fallback is null && info.Kind == LaneKind.Input && step > 0)
                {
                    var spec = _instances[instance];
                    var first = info.Route.Slots[0];
                    var targetName = followed == 0 ? GetSlotTargets(spec, first)[0] : _instances[start].Name;
                    var last = _instances[reached[0]];
                    var (code, reason) = last.Kind.Slots.FirstOrDefault(s => slots.Contains(s.Name)) is { } unset
                        ? ("UNKNOWN_REF", $"does not set its {unset.Name}, which is needed here")
                        : ("WRONG_KIND", $"is {last.Kind.NameWithArticle}, which has no {slots[0]}");
                    _errors.Add(new WiringError(
                        spec.Name, first, targetName, code, $"{spec.Name}.{first}: '{last.Name}' {reason}"));
                }

                return [];
            }

            reached = next;
        }

        return reached;
    }

    /// <summary>
    /// Returns the index of the port that a route reads or pushes to, or -1. A push must have the same neutral value as
    /// its target, because an additive push of 0 would set a multiplicative stress input to 0.
    /// </summary>
    private static int FindPort(ComponentKind kind, PortInfo info)
    {
        // A rule cannot stand in for another kind, whatever the names of its values.
        var index = kind.IndexOfPort(info.Route!.Port);
        if (index < 0 || (kind.Program is not null && info.PropertyChain[0].DeclaringType != kind.Type))
        {
            return -1;
        }

        // Ports are sorted by name, so those of one name are adjacent.
        for (; index < kind.Ports.Count && kind.Ports[index].Name == info.Route.Port; index++)
        {
            var port = kind.Ports[index];
            var hasMatchingRole = info.Kind == LaneKind.Push
                ? port.Kind is LaneKind.Inbox or LaneKind.StressInput && port.Initial == info.Initial
                : port.Kind is LaneKind.Output or LaneKind.Push;
            if (hasMatchingRole && !port.IsList)
            {
                return index;
            }
        }

        return -1;
    }
}
