namespace ScenarioGrid.Testing.PropertyChecks;

/// <summary>The property that a step does not allocate, measured after a warm-up run.</summary>
internal sealed class StepAllocatesNothing : ComponentProperty
{
    public override string Name => "no allocation in a step";

    public override int Scenarios => 6;

    public override string? Check(TestSubject subject, int seed)
    {
        // The runtime may allocate occasionally on this thread, so the minimum over several runs is used.
        var testCase = subject.GetTrial(seed).Case;
        var runs = Enumerable.Range(0, 4).Select(_ => Measure(testCase)).ToArray();
        var (bytes, firstTick) = runs.Skip(1).MinBy(r => r.Bytes);
        return bytes == 0
            ? null
            : $"  {bytes} bytes over {testCase.Ticks} ticks, the first in tick {firstTick}\n{testCase.Describe()}";
    }

    private static (long Bytes, int FirstTick) Measure(PropertyCase testCase)
    {
        var bytes = 0L;
        var firstTick = -1;
        new PropertyRun(testCase, testCase.Paths)
        {
            Stepping = (component, tick) =>
            {
                var before = GC.GetAllocatedBytesForCurrentThread();
                component.Step(tick);
                var allocated = GC.GetAllocatedBytesForCurrentThread() - before;
                firstTick = allocated > 0 && firstTick < 0 ? tick.Index : firstTick;
                bytes += allocated;
            },
        }.Record();
        return (bytes, firstTick);
    }
}
