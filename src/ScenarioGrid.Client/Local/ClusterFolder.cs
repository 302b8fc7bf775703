namespace ScenarioGrid.Client.Local;

/// <summary>The private folder of a cluster that <c>cluster up</c> started, with its state, secrets and data.</summary>
/// <param name="Path">The folder.</param>
public sealed record ClusterFolder(string Path)
{
    /// <summary>The folder below the working directory, which commands and clients use unless another is named.
    /// </summary>
    public static ClusterFolder Default { get; } = new(".scenariogrid");

    /// <summary>The file with the token of the folder's owner.</summary>
    public string TokenFile => GetFile("cluster.token");

    /// <summary>The file from which the silos read the hashes of that token and of added users.</summary>
    public string AcceptedTokensFile => GetFile("cluster.accepted-tokens");

    /// <summary>The file with the certificate for the silo and gateway ports.</summary>
    public string CertificateFile => GetFile("cluster.pfx");

    /// <summary>The file with the password of the job store.</summary>
    public string PasswordFile => GetFile("store.password");

    /// <summary>Returns the full path of a file in the folder.</summary>
    public string GetFile(string name) => System.IO.Path.GetFullPath(System.IO.Path.Combine(Path, name));
}
