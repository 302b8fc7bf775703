namespace ScenarioGrid.Engine.Sharing;

/// <summary>The SHA-256 hash of everything that determines a computation.</summary>
/// <param name="High">The first 16 bytes.</param>
/// <param name="Low">The last 16 bytes.</param>
internal readonly record struct ContentKey(UInt128 High, UInt128 Low)
{
    /// <summary>64 bits of the hash, for uses in which a collision costs only time.</summary>
    public ulong Fingerprint => (ulong)Low;
}
