using ScenarioGrid.Cli;

var exitCode = await ConsoleApp.Run(args);
Interruption.ExitIfWorkWasAbandoned(exitCode);
return exitCode;
