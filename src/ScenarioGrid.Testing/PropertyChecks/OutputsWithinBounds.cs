namespace ScenarioGrid.Testing.PropertyChecks;

/// <summary>The property that outputs stay within their declared bounds, including their initial values.</summary>
internal sealed class OutputsWithinBounds : ComponentProperty
{
    public override string Name => "outputs within declared bounds";

    public override int Scenarios => 24;

    public override string? Check(TestSubject subject, int seed) =>
        ValueScan.First(subject.GetTrial(seed), IsOutOfBounds, DescribeBounds, IsBounded);

    private static bool IsOutOfBounds(PortInfo port, double value) => !(value >= port.Low && value <= port.High);

    private static string DescribeBounds(PortInfo port) =>
        FormattableString.Invariant($"is outside [{port.Low:R}, {port.High:R}]");

    private static bool IsBounded(PortInfo port) => !double.IsInfinity(port.Low) || !double.IsInfinity(port.High);
}
