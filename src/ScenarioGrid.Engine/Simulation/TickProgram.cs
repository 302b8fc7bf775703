using System.Runtime.CompilerServices;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>The work of one tick of wired instances, as flat lists in the order of their use.</summary>
/// <remarks>
/// Inputs share memory with the outputs they read. Values are copied only where a reader must see the previous tick's
/// value although its source may already have advanced.
/// </remarks>
internal sealed class TickProgram
{
    private readonly Instance[] _instances;
    private readonly InboxSums _sums = new();

    /// <summary>Wires bound instances, given in tick order.</summary>
    public TickProgram(ScenarioPlan plan, Wiring wiring, Instance[] instances)
    {
        _instances = instances;
        var wires = wiring.Inputs.Concat(wiring.Inboxes.SelectMany(box => box.Wires));
        Delays = new DelayedOutputs(wires.Where(wire => wire.Delayed).Select(wire => LaneAt(wire.From)));
        var isAlias = wiring.Inboxes.ToLookup(box => InboxSums.IsAlias(box, LaneAt(box.To)));
        foreach (var wire in wiring.Inputs.Concat(isAlias[true].Select(box => box.Wires[0])))
        {
            LaneAt(wire.To).Attach(GetSource(wire));
        }

        Steps = [.. ListSteps(plan, wiring, isAlias[false].ToLookup(box => box.To.Instance))];
        Conservation = new ConservationCheck(instances);
    }

    /// <summary>The actions of all phases, in order.</summary>
    public TickStep[] Steps { get; }

    public DelayedOutputs Delays { get; }

    public ConservationCheck Conservation { get; }

    /// <summary>Returns the lane at an address.</summary>
    public Lane LaneAt(LaneAddress address) => _instances[address.Instance].Lanes[address.Port][address.Item];

    /// <summary>Sums the inboxes of a step, performs its action, and checks the balances that it may change.</summary>
    /// <param name="step">The step.</param>
    /// <param name="tick">The tick, with the random numbers of the step's instance.</param>
    /// <param name="paths">The number of paths in the cell. Any further paths are padding.</param>
    /// <exception cref="ScenarioFaultException">An asset is not conserved.</exception>
    /// <remarks>A profile would favour whichever kind ran most often at start-up, so none is used.</remarks>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Perform(in TickStep step, in Tick tick, int paths)
    {
        if (step.EndOfSums > step.FirstSum)
        {
            _sums.Compute(step.FirstSum, step.EndOfSums);
        }

        switch (step.Action)
        {
            case PhaseAction.Step:
                step.Component.Step(tick);
                if (step.Claimant is { } claimant)
                {
                    ClaimExchange.Confirm(claimant, tick);
                }

                Conservation.Check(step.Instance, tick, paths);
                break;
            case PhaseAction.Quote or PhaseAction.QuoteClose:
                step.Quoter!.Quote(tick);
                break;
            case PhaseAction.SettleCover:
                SettleCover((ICoverRecipient)step.Component, tick);
                break;
            default:
                ClaimExchange.Perform(step.Action, step.Component, tick);
                break;
        }
    }

    /// <summary>Sums either the stress inputs or the other inboxes of a step.</summary>
    public void SumInboxes(in TickStep step, bool areStressInputs) =>
        _sums.Compute(step.FirstSum, step.EndOfSums, areStressInputs);

    private static void SettleCover(ICoverRecipient recipient, in Tick tick)
    {
        for (var i = 0; i < tick.Vectors; i++)
        {
            recipient.SettleCover(tick, i);
        }
    }

    private IEnumerable<TickStep> ListSteps(ScenarioPlan plan, Wiring wiring, ILookup<int, InboxWires> inboxes)
    {
        var claimants = wiring.Phases.Where(phase => phase.Action == PhaseAction.ClaimDepth)
            .SelectMany(phase => phase.Instances).ToHashSet();
        foreach (var (number, phase) in wiring.Phases.Index())
        {
            foreach (var instance in phase.Instances)
            {
                var isClaimant = claimants.Contains(instance);
                var first = _sums.Count;
                foreach (var box in inboxes[instance].Where(box => IsSummedBefore(phase.Action, box.To, isClaimant)))
                {
                    _sums.Add(LaneAt(box.To), box.Wires.Select(GetSource), box.Shares);
                }

                var component = _instances[instance].Component;
                yield return new TickStep(number, phase.Action, instance, component, plan.Keys[instance])
                {
                    FirstSum = first,
                    EndOfSums = _sums.Count,
                    Quoter = component as QuotingComponent,
                    Claimant = isClaimant ? (IDepthClaimant)component : null,
                };
            }
        }
    }

    /// <remarks>A claim needs the inboxes of the step that follows it.</remarks>
    private bool IsSummedBefore(PhaseAction action, LaneAddress inbox, bool isClaimant)
    {
        var kind = _instances[inbox.Instance].Kind;
        var port = kind.Ports[inbox.Port];
        if (SharedDepth.IsClaim(port))
        {
            return action is PhaseAction.PassClaims or PhaseAction.PublishClaims;
        }

        if (action == PhaseAction.SettleCover)
        {
            return port.Property.DeclaringType == typeof(InsuranceCover);
        }

        if (port.Kind == LaneKind.StressInput && kind.IsQuoting)
        {
            return action == PhaseAction.Quote;
        }

        return action == (isClaimant ? PhaseAction.ClaimDepth : PhaseAction.Step);
    }

    /// <summary>Returns the lane that a wire reads. For a delayed wire, that is a copy of the output.</summary>
    private Lane GetSource(Wire wire) => wire.Delayed ? Delays.GetCopy(LaneAt(wire.From)) : LaneAt(wire.From);
}
