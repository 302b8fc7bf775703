using System.Security.Cryptography;
using System.Text.Json;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Runs;

/// <summary>The results that a decision revised or added after the sweep.</summary>
/// <param name="Results">The results.</param>
/// <param name="AddedCells">The settings of the added configurations.</param>
internal sealed record Revisions(IReadOnlyList<CellResult> Results, IReadOnlyList<double[]> AddedCells)
{
    public static Revisions None { get; } = new([], []);

    /// <summary>Reads them from the evidence, which is where 0.1.0 stored them. Returns null if it is damaged.
    /// </summary>
    public static Revisions? FromEvidence(byte[] evidence, string resultHash)
    {
        try
        {
            using var document = JsonDocument.Parse(
                evidence.AsMemory(Math.Min(evidence.Length, SHA256.HashSizeInBytes)));
            var json = document.RootElement;

            // The checksum of 0.1.0 also covers the names of the evidence's properties.
            var names = json.EnumerateObject().Select(part => part.Name).Union(["IsPending", "None", "Pending"]);
            var layout = string.Join(',', names.Order(StringComparer.Ordinal));
            if ((Checksum.Verify(evidence, resultHash) ?? Checksum.Verify(evidence, resultHash + layout)) is null)
            {
                return null;
            }

            return new Revisions(
                [.. json.FindItems("Results").Select(result => CellResult.Read(result.GetBytesFromBase64()))],
                [.. json.FindItems("ExtraCells").Select(cell => cell.EnumerateArray().Select(ReadSetting).ToArray())]);
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException or InvalidDataException
            or FormatException)
        {
            return null;
        }
    }

    /// <summary>Reads a number, or the text "Infinity" that stands for <c>none</c>.</summary>
    private static double ReadSetting(JsonElement value) =>
        value.ValueKind == JsonValueKind.String ? Kernel.Units.Quantity.None : value.GetDouble();
}
