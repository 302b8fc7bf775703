using System.Security.Cryptography;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Cli.Output;

/// <summary>The name and the SHA-256 hash of the file from which the data of a calibration were read.</summary>
internal sealed record DataOrigin(string File, string Hash)
{
    /// <summary>Computes the hash of a file.</summary>
    public static DataOrigin FromFile(string file)
    {
        using var stream = BoundedFile.OpenShared(file);
        return new DataOrigin(file, Convert.ToHexStringLower(SHA256.HashData(stream)));
    }
}
