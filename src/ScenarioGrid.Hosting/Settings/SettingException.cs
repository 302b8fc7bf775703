namespace ScenarioGrid.Hosting.Settings;

/// <summary>
/// The exception for an invalid setting. The silo prints its message and exits with
/// <see cref="SiloExitCode.Settings"/>.
/// </summary>
public sealed class SettingException(string message) : Exception(message);
