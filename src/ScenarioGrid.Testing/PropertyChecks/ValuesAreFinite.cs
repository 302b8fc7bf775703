namespace ScenarioGrid.Testing.PropertyChecks;

/// <summary>The property that no lane is ever infinite or NaN.</summary>
internal sealed class ValuesAreFinite : ComponentProperty
{
    public override string Name => "values are finite";

    public override int Scenarios => 24;

    public override string? Check(TestSubject subject, int seed) =>
        ValueScan.First(subject.GetTrial(seed), (_, value) => !double.IsFinite(value), _ => "is not finite");
}
