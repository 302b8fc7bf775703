namespace ScenarioGrid.Models.Tests.Kernel;

/// <summary>Support for testing a part in isolation. The test calls the part as a component would.</summary>
internal static class PartHarness
{
    /// <summary>Creates a harness that allocates the lanes of the part.</summary>
    public static Harness CreateHarness(this Part part, double seconds = 12) => new(new Holder(part), seconds: seconds);

    private sealed class Holder(Part part) : Component
    {
        public Part Part { get; } = part;
    }
}
