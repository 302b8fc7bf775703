using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Storage;

/// <summary>The stored results of cells with passive borrowers. They let a run be shown without simulating.</summary>
public static class PassiveResults
{
    /// <summary>Stores a result, replacing any earlier one of its cell.</summary>
    public static void Write(RunFolder folder, CellResult result) =>
        GetFile(folder, result.Cell).Write(result.ToBytes());

    /// <summary>Reads the result of a cell. Returns null if it is missing or damaged.</summary>
    public static CellResult? Read(RunFolder folder, long cell) =>
        GetFile(folder, cell).Read() is { } bytes ? CellResult.Read(bytes) : null;

    private static ChecksummedFile GetFile(RunFolder folder, long cell) =>
        new(folder, FormattableString.Invariant($"passive-{cell}.bin"), folder.Manifest.InputHash);
}
