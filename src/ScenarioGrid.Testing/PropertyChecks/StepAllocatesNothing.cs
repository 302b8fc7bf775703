namespace ScenarioGrid.Testing.PropertyChecks;

/// <summary>The property that a step does not allocate once it is warmed up.</summary>
internal sealed class StepAllocatesNothing : ComponentProperty
{
    private const int MaxRuns = 4;

    public override string Name => "no allocation in a step";

    public override int Scenarios => 6;

    public override string? Check(TestSubject subject, int seed)
    {
        // The first run may initialise static data, and the runtime may allocate occasionally on this thread. One run
        // without an allocation is therefore enough.
        var testCase = subject.GetTrial(seed).Case;
        var (bytes, firstTick) = Measure(testCase);
        for (var run = 1; run < MaxRuns && bytes > 0; run++)
        {
            (bytes, firstTick) = Measure(testCase);
        }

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
