using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Campaigns;

/// <summary>One lane of one instance: its place in tick order, its port, and its place in a list port.</summary>
public readonly record struct LaneAddress(int Instance, int Port, int Item);

/// <summary>An input that reads an output.</summary>
/// <param name="From">The output.</param>
/// <param name="To">The input.</param>
/// <param name="Delayed">True inside a stage: the reader sees last tick's value, so that order inside a stage cannot
/// matter.</param>
public sealed record Wire(LaneAddress From, LaneAddress To, bool Delayed);

/// <summary>An inbox and everything pushed to it, in tick order.</summary>
/// <param name="To">The inbox.</param>
/// <param name="Wires">The pushes.</param>
/// <param name="Shares">Share of each that arrives; null unless one is cut.</param>
public sealed record InboxWires(LaneAddress To, IReadOnlyList<Wire> Wires, double[]? Shares);

/// <summary>A fault of the wiring: whose slot, who is in it, and what is wrong with him.</summary>
public sealed record WiringFault(string Instance, string Slot, string Named, string Code, string Message);

/// <summary>Which lane reads which, worked out once per campaign from slots and routes.</summary>
public sealed class Wiring
{
    /// <summary>What is left of a cut wire: too little to move a price, and yet an order that is filled. Nothing at all
    /// would never be, and its sender would wait.</summary>
    private const double CutShare = 1e-3;

    private readonly IReadOnlyList<InstanceSpec> _instances;
    private readonly Dictionary<string, int> _index = new(StringComparer.Ordinal);
    private readonly List<Wire> _inputs = [];
    private readonly List<Wire> _pushes = [];
    private readonly List<WiringFault> _faults = [];

    /// <summary>Wires the instances, given in tick order; if asked for, with every loop cut.</summary>
    public Wiring(IReadOnlyList<InstanceSpec> instances, bool isCut = false)
    {
        _instances = instances;
        for (var i = 0; i < instances.Count; i++)
        {
            _index[instances[i].Name] = i;
        }

        ListCounts = new int[instances.Count][];
        for (var i = 0; i < instances.Count; i++)
        {
            ListCounts[i] = instances[i].Kind.Ports
                .Select(p => p.IsList ? Named(instances[i], p.Route!.Slots[0]).Count : 1)
                .ToArray();
            for (var port = 0; port < instances[i].Kind.Ports.Count; port++)
            {
                Connect(i, port);
            }
        }

        Inboxes = _pushes.GroupBy(w => w.To)
            .OrderBy(g => g.Key.Instance).ThenBy(g => g.Key.Port)
            .Select(g => Inbox(
                g.Key, [.. g.OrderBy(w => w.From.Instance).ThenBy(w => w.From.Port).ThenBy(w => w.From.Item)], isCut))
            .ToList();
        Starts = CountStarts();
        Tables = [.. _inputs.Where(w => IsTable(w.To)).Select(w => (w.To, w.From)),
            .. _pushes.Where(w => IsTable(w.From)).Select(w => (w.From, w.To))];
    }

    public IReadOnlyList<Wire> Inputs => _inputs;

    public IReadOnlyList<InboxWires> Inboxes { get; }

    /// <summary>Lanes that have as many rows as another, and that other.</summary>
    public IReadOnlyList<(LaneAddress Lane, LaneAddress Like)> Tables { get; }

    /// <summary>For each instance and port the number of lanes.</summary>
    public int[][] ListCounts { get; }

    /// <summary>How often all instances must start, in tick order, until each has seen the start of all that it reads:
    /// one more than the times that a way through the inputs leads back. Where a way leads round, as many as there are
    /// instances.</summary>
    public int Starts { get; }

    public IReadOnlyList<WiringFault> Faults => _faults;

    /// <summary>What an instance is.</summary>
    public ComponentKind KindOf(string instance) => _instances[_index[instance]].Kind;

    /// <summary>True when a kind has what a port reads or pushes to.</summary>
    public static bool Takes(ComponentKind kind, PortInfo port)
    {
        ArgumentNullException.ThrowIfNull(kind);
        ArgumentNullException.ThrowIfNull(port);
        return FindPort(kind, port) is >= 0 and var theirs && port.Requires?.IsMetBy(kind) != false
            && kind.Ports[theirs].Unit.Fits(port.Unit) && HasRowsFor(kind.Ports[theirs], port);
    }

    private static bool HasRowsFor(PortInfo theirs, PortInfo port) => port.IsTable || theirs.Rows == port.Rows;

    /// <summary>Returns true if a kind has every port that a slot requires. If all ports of the slot are optional, the
    /// kind must have one of them.</summary>
    public static bool Fits(ComponentKind kind, SlotInfo slot)
    {
        ArgumentNullException.ThrowIfNull(slot);
        var ports = slot.Ports.Where(p => p.Route!.Slots.Count == 1).ToLookup(p => p.Route!.IsOptional);
        var hasOnlyOptionalPorts = ports[true].Any() && !ports[false].Any();
        return hasOnlyOptionalPorts ? ports[true].Any(p => Takes(kind, p)) : ports[false].All(p => Takes(kind, p));
    }

    /// <summary>The instances with one of them in the place of another, wherever that is named.</summary>
    public static IReadOnlyList<InstanceSpec> Exchanged(
        IReadOnlyList<InstanceSpec> instances, string replaced, string by) =>
        [.. instances.Select(i => i.Name == by ? i : i with
        {
            Slots = i.Slots.ToDictionary(s => s.Key, s => (IReadOnlyList<string>)
                [.. s.Value.Select(n => n == replaced ? by : n)], StringComparer.Ordinal),
        })];

    private bool IsTable(LaneAddress lane) => _instances[lane.Instance].Kind.Ports[lane.Port].IsTable;

    private int CountStarts()
    {
        var passes = new int[_instances.Count];
        var isSettled = false;
        for (var round = 0; round < passes.Length && !isSettled; round++)
        {
            isSettled = true;
            foreach (var wire in _inputs)
            {
                var (from, to) = (wire.From.Instance, wire.To.Instance);
                var seen = passes[from] + (wire.Delayed || from >= to ? 1 : 0);
                (passes[to], isSettled) = seen > passes[to] ? (seen, false) : (passes[to], isSettled);
            }
        }

        return 1 + (isSettled ? passes.DefaultIfEmpty(0).Max() : passes.Length);
    }

    private InboxWires Inbox(LaneAddress to, IReadOnlyList<Wire> wires, bool isCut)
    {
        bool IsLoop(Wire wire) => _instances[wire.From.Instance].Kind.Ports[wire.From.Port].Loop is not null;
        return new InboxWires(
            to, wires, isCut && wires.Any(IsLoop) ? [.. wires.Select(w => IsLoop(w) ? CutShare : 1)] : null);
    }

    private static IReadOnlyList<string> Named(InstanceSpec spec, string slot) =>
        spec.Slots.TryGetValue(slot, out var names) ? names : [];

    private void Connect(int instance, int port)
    {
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

        var named = Named(_instances[instance], info.Route!.Slots[0]);
        for (var item = 0; item < named.Count; item++)
        {
            if (_index.TryGetValue(named[item], out var first) && Follow(instance, info, first, 1) is [var target, ..])
            {
                Connect(new LaneAddress(instance, port, item), info, target);
            }
        }
    }

    private void Connect(LaneAddress own, PortInfo info, int target)
    {
        var spec = _instances[own.Instance];
        var other = _instances[target];
        var isPush = info.Kind == LaneKind.Push;
        var slot = info.Route!.Slots[0];
        var named = Named(spec, slot)[own.Item];
        if (info.Route.IsOptional && !Takes(other.Kind, info))
        {
            if (!Fits(other.Kind, spec.Kind.Slots.First(s => s.Name == slot)))
            {
                _faults.Add(new WiringFault(spec.Name, slot, named, "WRONG_KIND",
                    $"{spec.Name}.{slot}: '{other.Name}' is {other.Kind.AName}, which tells nothing that "
                    + $"{spec.Kind.AName} reads"));
            }

            return;
        }

        var theirs = FindPort(other.Kind, info);
        if (theirs < 0)
        {
            _faults.Add(new WiringFault(spec.Name, slot, named, "WRONG_KIND",
                $"{spec.Name}.{slot}: '{other.Name}' is {other.Kind.AName}, which has no "
                + $"{(isPush ? "inbox or dial" : "output")} '{info.Route.Port}' that {spec.Kind.AName} needs"));
        }
        else if (!other.Kind.Ports[theirs].Unit.Fits(info.Unit))
        {
            _faults.Add(new WiringFault(spec.Name, slot, named, "PORT_UNIT",
                $"{spec.Name}.{info.Name} takes {info.Unit.Name}, but {other.Name}.{info.Route.Port} is "
                + other.Kind.Ports[theirs].Unit.Name));
        }
        else if (!HasRowsFor(other.Kind.Ports[theirs], info))
        {
            _faults.Add(new WiringFault(spec.Name, slot, named, "PORT_ROWS",
                $"{spec.Name}.{info.Name} takes {info.Rows} rows, but {other.Name}.{info.Route.Port} has "
                + other.Kind.Ports[theirs].Rows));
        }
        else if (info.Requires?.IsMetBy(other.Kind) == false)
        {
            _faults.Add(new WiringFault(spec.Name, slot, named, "WRONG_KIND",
                $"{spec.Name}.{slot}: '{other.Name}' is {other.Kind.AName}, which {info.Requires.Otherwise}"));
        }
        else
        {
            var there = new LaneAddress(target, theirs, 0);
            var delayed = other.Kind.Stage == spec.Kind.Stage;
            (isPush ? _pushes : _inputs).Add(isPush ? new Wire(own, there, delayed) : new Wire(there, own, delayed));
        }
    }

    /// <summary>The instances that a route of <paramref name="instance"/> reaches from <paramref name="start"/>
    /// through its slots, of which so many were followed.</summary>
    private List<int> Follow(int instance, PortInfo info, int start, int followed)
    {
        var reached = new List<int> { start };
        for (var step = followed; step < info.Route!.Slots.Count; step++)
        {
            var slot = info.Route.Slots[step];
            var next = reached.SelectMany(i => Named(_instances[i], slot))
                .Where(_index.ContainsKey).Select(n => _index[n]).ToList();
            if (next.Count == 0)
            {
                if (info.Absent is null && info.Kind == LaneKind.Input && step > 0)
                {
                    var (spec, first) = (_instances[instance], info.Route.Slots[0]);
                    var named = followed == 0 ? Named(spec, first)[0] : _instances[start].Name;
                    var last = _instances[reached[0]];
                    _faults.Add(last.Kind.Slots.Any(s => s.Name == slot)
                        ? new WiringFault(spec.Name, first, named, "UNKNOWN_REF",
                            $"{spec.Name}.{first}: '{last.Name}' names no {slot}, which is needed here")
                        : new WiringFault(spec.Name, first, named, "WRONG_KIND",
                            $"{spec.Name}.{first}: '{last.Name}' is {last.Kind.AName}, which has no {slot}"));
                }

                return [];
            }

            reached = next;
        }

        return reached;
    }

    /// <summary>The port that one reads or pushes to. What turns a dial must have its neutral value: a sum pushed to a
    /// dial that is multiplied would switch it off.</summary>
    private static int FindPort(ComponentKind kind, PortInfo info)
    {
        bool Fits(PortInfo port) => port.Name == info.Route!.Port && !port.IsList && (info.Kind == LaneKind.Push
            ? port.Kind is LaneKind.Inbox or LaneKind.Dial && port.Initial == info.Initial
            : port.Kind is LaneKind.Output or LaneKind.Push);
        return kind.Ports.Index().Where(p => Fits(p.Item)).Select(p => p.Index).FirstOrDefault(-1);
    }
}
