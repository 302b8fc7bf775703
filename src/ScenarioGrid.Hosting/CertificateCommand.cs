using ScenarioGrid.Client.Remote;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Hosting.Settings;

namespace ScenarioGrid.Hosting;

/// <summary>The command <c>silo --new-certificate FILE</c>, which creates the certificate of a cluster.</summary>
/// <remarks>It never replaces a file, so a deployment can run it before every start.</remarks>
internal static class CertificateCommand
{
    /// <summary>Creates the file, or checks it if it exists.</summary>
    /// <param name="args">The arguments after the flag.</param>
    /// <param name="messages">Receives one line about the outcome.</param>
    /// <returns>An exit code from <see cref="SiloExitCode"/>.</returns>
    public static async Task<int> RunAsync(string[] args, TextWriter messages)
    {
        if (args is not [[not '-', ..] file])
        {
            await messages.WriteLineAsync("scenariogrid silo: --new-certificate needs a file and no other argument");
            return SiloExitCode.Settings;
        }

        try
        {
            var exists = Path.Exists(file);
            if (!exists)
            {
                SecretFile.Write(file, ClusterCertificate.Create(TimeProvider.System.GetUtcNow()));
            }

            ClusterCertificate.Load(file).Dispose();
            await messages.WriteLineAsync($"{(exists ? "kept" : "created")} the certificate {file}");
            return SiloExitCode.Ok;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ClusterConnectionException)
        {
            await messages.WriteLineAsync($"scenariogrid silo: cannot create {file}; name a new file: {e.Message}");
            return SiloExitCode.Settings;
        }
    }
}
