namespace ScenarioGrid.Models.Tests.Kernel;

/// <summary>Parts by themselves: a test calls them as their components do.</summary>
internal static class PartHarness
{
    /// <summary>Gives the lanes of a part memory of their own.</summary>
    public static Harness Hold(this Part part, double seconds = 12) => new(new Holder(part), seconds: seconds);

    private sealed class Holder(Part part) : Component
    {
        public Part Part { get; } = part;
    }
}
