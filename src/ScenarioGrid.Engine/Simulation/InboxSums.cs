using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The sums of the values that instances push to inboxes, in the order in which a tick needs them.</summary>
/// <remarks>If an inbox is a stress input, the values are applied on top of the shocks.</remarks>
internal sealed class InboxSums
{
    private readonly List<InboxSum> _sums = [];
    private readonly List<Sender> _senders = [];

    private enum Operation
    {
        /// <summary>The inbox receives the sum.</summary>
        Replace,

        /// <summary>The stress input starts at 0, and so is an increment.</summary>
        Add,

        /// <summary>The stress input is a multiplier.</summary>
        Multiply,
    }

    /// <summary>The number of sums, which is also the index of the next.</summary>
    public int Count => _sums.Count;

    /// <summary>Returns true if there is nothing to add, so that an inbox can share its sender's memory.</summary>
    public static bool IsAlias(InboxWires box, Lane inbox) =>
        box is { Wires.Count: 1, Shares: null } && inbox.Kind != LaneKind.StressInput;

    /// <summary>Appends a sum.</summary>
    /// <param name="inbox">The lane that receives it.</param>
    /// <param name="pushed">The senders' lanes.</param>
    /// <param name="shares">The share of each sender's value that is received, or null if all are in full.</param>
    public void Add(Lane inbox, IEnumerable<Lane> pushed, double[]? shares)
    {
        var operation = inbox switch
        {
            { Kind: not LaneKind.StressInput } => Operation.Replace,
            { Initial: 0 } => Operation.Add,
            _ => Operation.Multiply,
        };
        var first = _senders.Count;
        _senders.AddRange(pushed.Select((lane, index) => new Sender(new LaneRows(lane), shares?[index] ?? 1)));
        _sums.Add(new InboxSum(new LaneRows(inbox), operation, first, _senders.Count - first));
    }

    /// <summary>Writes some sums of the senders' latest values. A stress input needs this once in a tick.</summary>
    public void Compute(int first, int end)
    {
        foreach (ref readonly var sum in CollectionsMarshal.AsSpan(_sums)[first..end])
        {
            var senders = CollectionsMarshal.AsSpan(_senders).Slice(sum.FirstSender, sum.SenderCount);
            for (var i = 0; i < sum.Inbox.Vectors; i++)
            {
                sum.Inbox[i] = sum.Operation == Operation.Replace
                    ? Total(senders, i)
                    : Apply(senders, i, sum.Operation, sum.Inbox[i]);
            }
        }
    }

    /// <summary>Writes either the stress inputs or the other inboxes among some sums.</summary>
    public void Compute(int first, int end, bool areStressInputs)
    {
        for (var sum = first; sum < end; sum++)
        {
            if ((_sums[sum].Operation != Operation.Replace) == areStressInputs)
            {
                Compute(sum, sum + 1);
            }
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vec Total(ReadOnlySpan<Sender> senders, int i)
    {
        var total = senders[0].Pushed[i] * senders[0].Share;
        foreach (ref readonly var sender in senders[1..])
        {
            total += sender.Pushed[i] * sender.Share;
        }

        return total;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vec Apply(ReadOnlySpan<Sender> senders, int i, Operation operation, Vec value)
    {
        foreach (ref readonly var sender in senders)
        {
            value = operation == Operation.Add ? value + sender.Pushed[i] : value * sender.Pushed[i];
        }

        return value;
    }

    private readonly record struct InboxSum(LaneRows Inbox, Operation Operation, int FirstSender, int SenderCount);

    private readonly record struct Sender(LaneRows Pushed, double Share);
}
