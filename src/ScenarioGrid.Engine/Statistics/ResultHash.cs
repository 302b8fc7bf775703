using System.Security.Cryptography;

namespace ScenarioGrid.Engine.Statistics;

/// <summary>The incremental hash of a campaign's results: SHA-256 over their canonical bytes, in cell order.</summary>
public sealed class ResultHash : IDisposable
{
    private readonly IncrementalHash _hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);

    /// <summary>Adds the result of the next cell.</summary>
    public void Add(CellResult result) => _hash.AppendData(result.ToCanonicalBytes());

    /// <summary>Returns the hash of the results added so far, in lower-case hexadecimal.</summary>
    public override string ToString() => Convert.ToHexStringLower(_hash.GetCurrentHash());

    public void Dispose() => _hash.Dispose();
}
