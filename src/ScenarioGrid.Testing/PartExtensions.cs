namespace ScenarioGrid.Testing;

/// <summary>Support for testing a part in isolation. The test calls the part as a component would.</summary>
public static class PartExtensions
{
    /// <summary>Creates a harness that allocates the lanes of the part.</summary>
    /// <param name="part">The part under test.</param>
    /// <param name="seconds">Length of a tick.</param>
    public static Harness CreateHarness(this Part part, double seconds = 12) => new(new Holder(part), seconds: seconds);

    private sealed class Holder(Part part) : Component
    {
        public Part Part { get; } = part;
    }
}
