using ScenarioGrid.Cli;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Hosting;

WideVectors.RestartIfUnused();
using var encoding = new ConsoleEncoding();
var exitCode = await ConsoleApp.RunAsync(args);
Interruption.ExitIfWorkWasAbandoned(exitCode);
return exitCode;
