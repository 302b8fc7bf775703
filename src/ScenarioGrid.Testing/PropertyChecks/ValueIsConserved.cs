using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Testing.PropertyChecks;

/// <summary>The property that balances change by exactly their inflows minus outflows, per tick and path.</summary>
internal sealed class ValueIsConserved : ComponentProperty
{
    public override string Name => "value is conserved";

    public override int Scenarios => 24;

    public override string? Check(TestSubject subject, int seed)
    {
        var testCase = subject.GetTrial(seed).Case;
        ConservationCheck? check = null;
        PropertyRun? run = null;
        run = new PropertyRun(testCase, testCase.Paths)
        {
            AfterStart = () =>
            {
                check = new ConservationCheck([run!.Instance]);
                check.RecordOpeningBalances();
            },
            Stepping = (component, tick) =>
            {
                component.Step(tick);
                check!.Check(instance: 0, tick, int.MaxValue);
            },
        };
        try
        {
            run.Record();
            return null;
        }
        catch (ScenarioFaultException fault)
        {
            return $"  {fault.Message}\n{testCase.Describe(fault.At.Tick, fault.At.Path)}";
        }
    }
}
